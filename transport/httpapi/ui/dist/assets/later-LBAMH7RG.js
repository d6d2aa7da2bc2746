import{$ as _e,$a as mr,$b as co,A as Oe,Ab as en,Ac as uo,B as Z,Bb as A,Bc as fo,C as N,Ca as je,Cb as so,Cc as Rr,D as q,Da as Ot,Db as at,Dc as Ar,E as Ce,Ea as Ko,Ec as Lr,F as fe,Fa as eo,Fb as Me,G as pt,Ga as ir,Gb as he,Gc as Nr,H as Et,Ha as lr,Hb as Be,Hc as $r,I as Zn,Ia as G,Ib as Ft,Ic as lt,J as Yn,Jb as ve,Ka as j,Kb as ze,Kc as Er,La as L,Lb as Re,Lc as Or,M as T,Ma as W,Mb as wr,N as Gt,Na as cr,Nb as ao,O as we,Oa as k,Ob as Ze,P as O,Pa as re,Pb as io,Q as se,Qa as de,Qb as F,R as Fe,Ra as M,Rb as ge,Sa as me,Sb as C,T as ie,Ta as ft,Tb as gt,U as H,Ua as Ke,Ub as Ae,V as er,Vb as bt,W as Go,Wa as to,Wb as lo,X as tr,Xa as E,Xb as ke,Y as Qt,Yb as X,Z as or,Za as st,Zb as Ye,_ as $,_a as U,_b as vr,a as y,aa as Kt,ab as oo,ac as kr,bb as ht,bc as J,c as qt,ca as nr,cc as et,da as rr,db as x,dc as xr,ea as sr,ec as Tr,f as v,fb as Xo,fc as it,g as oe,gc as Cr,h as ye,hb as no,i as te,ib as V,ic as mo,j as rt,jb as Xe,k as Ut,ka as Qo,kb as pe,la as ar,lb as Zo,lc as ne,m as Kn,ma as Xt,mb as Yo,mc as I,nb as De,nc as po,oa as ut,ob as Ie,p as Ht,pa as Pe,pb as ro,pc as Sr,q as Ee,qa as Zt,qb as dr,qc as _r,r as Xn,ra as Yt,rb as pr,sa as t,sb as ur,t as z,ta as ce,tb as fr,tc as Le,u as Ge,ua as Qe,ub as hr,vb as gr,w as D,wb as br,x as n,xb as yr,xc as Pr,y as _,yb as Je,yc as yt,z as S,zc as tn}from"./chunk-JANYOMVZ.js";import{a as Ra,b as Aa}from"./chunk-SQE76S5B.js";var Cs=Ra((Hh,Ts)=>{"use strict";var ot=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],Xi=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,xn=class e{static escapeForHtml(o){return new e().escapeForHtml(o)}static linkify(o){return new e().linkify(o)}static ansiToHtml(o,r){return new e().ansiToHtml(o,r)}static ansiToJson(o,r){return new e().ansiToJson(o,r)}static ansiToText(o,r){return new e().ansiToText(o,r)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let c=0;c<2;++c)for(let m=0;m<8;++m)this.PALETTE_COLORS.push(ot[c][m].color);let o=[0,95,135,175,215,255],r=(c,m,d)=>o[c]+", "+o[m]+", "+o[d],s,a,i;for(let c=0;c<6;++c)for(let m=0;m<6;++m)for(let d=0;d<6;++d)this.PALETTE_COLORS.push(r(c,m,d));let l=8;for(let c=0;c<24;++c,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(o){return o.replace(/[&<>\"]/gm,r=>r=="&"?"&amp;":r=='"'?"&quot;":r=="<"?"&lt;":r==">"?"&gt;":"")}linkify(o){return o.replace(Xi,r=>`<a href="${r}">${r}</a>`)}ansiToHtml(o,r){return this.process(o,r,!0)}ansiToJson(o,r){return r=r||{},r.json=!0,r.clearLine=!1,this.process(o,r,!0)}ansiToText(o,r){return this.process(o,{hyperlinks:!!(r&&r.hyperlinks)},!1)}process(o,r,s){let a=this;r==null&&(r={});let i=o.split(r.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();r.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),r.clearLine=/\r/.test(o);let c=i.map(m=>this.processChunk(m,r,s));if(r&&r.json){let m=a.processChunkJson("",r);return m.content=l,m.clearLine=r.clearLine,c.unshift(m),r.remove_empty&&(c=c.filter(d=>!d.isEmpty())),c}else c.unshift(l);return c.join("")}processChunkJson(o,r,s){r=typeof r>"u"?{}:r;let a=r.use_classes=typeof r.use_classes<"u"&&r.use_classes,i=r.key=a?"class":"color",l={content:o,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:r.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};r.hyperlinks&&(l.link=null);let c=o.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),m=r.hyperlinks&&o.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(m&&(c=[o,"","","m",m[2]]),!c)return l;let d=l.content=c[4],p=m?[]:c[2].split(";");if(c[1]!==""||c[3]!=="m"||!s)return l;let u=this;for(m&&(u.link=m[1]||null);p.length>0;){let f=p.shift(),h=parseInt(f);if(isNaN(h)||h===0)u.fg=u.bg=null,u.decorations=[];else if(h===1)u.addDecoration("bold");else if(h===2)u.addDecoration("dim");else if(h===3)u.addDecoration("italic");else if(h===4)u.addDecoration("underline");else if(h===5)u.addDecoration("blink");else if(h===7)u.addDecoration("reverse");else if(h===8)u.addDecoration("hidden");else if(h===9)u.addDecoration("strikethrough");else if(h===21)u.removeDecoration("bold");else if(h===22)u.removeDecoration("bold"),u.removeDecoration("dim");else if(h===23)u.removeDecoration("italic");else if(h===24)u.removeDecoration("underline");else if(h===25)u.removeDecoration("blink");else if(h===27)u.removeDecoration("reverse");else if(h===28)u.removeDecoration("hidden");else if(h===29)u.removeDecoration("strikethrough");else if(h===39)u.fg=null;else if(h===49)u.bg=null;else if(h>=30&&h<38)u.fg=ot[0][h%10][i];else if(h>=90&&h<98)u.fg=ot[1][h%10][i];else if(h>=40&&h<48)u.bg=ot[0][h%10][i];else if(h>=100&&h<108)u.bg=ot[1][h%10][i];else if(h===38||h===48){let b=h===38;if(p.length>=1){let g=p.shift();if(g==="5"&&p.length>=1){let w=parseInt(p.shift());if(w>=0&&w<=255)if(!a)this.PALETTE_COLORS||u.setupPalette(),b?u.fg=this.PALETTE_COLORS[w]:u.bg=this.PALETTE_COLORS[w];else{let R=w>=16?"ansi-palette-"+w:ot[w>7?1:0][w%8].class;b?u.fg=R:u.bg=R}}else if(g==="2"&&p.length>=3){let w=parseInt(p.shift()),R=parseInt(p.shift()),B=parseInt(p.shift());if(w>=0&&w<=255&&R>=0&&R<=255&&B>=0&&B<=255){let Q=w+", "+R+", "+B;a?b?(u.fg="ansi-truecolor",u.fg_truecolor=Q):(u.bg="ansi-truecolor",u.bg_truecolor=Q):b?u.fg=Q:u.bg=Q}}}}}if(u.fg!=="ansi-truecolor"&&(u.fg_truecolor=null),u.bg!=="ansi-truecolor"&&(u.bg_truecolor=null),u.fg===null&&u.bg===null&&u.decorations.length===0&&u.link===null)return l;{let f=[],h=[],b={};return l.fg=u.fg,l.bg=u.bg,l.fg_truecolor=u.fg_truecolor,l.bg_truecolor=u.bg_truecolor,l.decorations=u.decorations,l.decoration=u.decorations.slice(-1).pop()||null,r.hyperlinks&&(l.link=u.link),l.was_processed=!0,l}}processChunk(o,r,s){r=r||{};let a=this.processChunkJson(o,r,s),i=r.use_classes;if(a.decorations=a.decorations.filter(f=>{if(f==="reverse"){a.fg||(a.fg=ot[0][7][i?"class":"color"]),a.bg||(a.bg=ot[0][0][i?"class":"color"]);let h=a.fg;a.fg=a.bg,a.bg=h;let b=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=b,a.isInverted=!0,!1}return!0}),r.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],c=[],m=[],d={},p=f=>{let h=[],b;for(b in f)f.hasOwnProperty(b)&&h.push("data-"+b+'="'+this.escapeForHtml(f[b])+'"');return h.length>0?" "+h.join(" "):""};a.isInverted&&(d["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(d["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(d["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(f=>{if(i){c.push("ansi-"+f);return}f==="bold"?c.push("font-weight:bold"):f==="dim"?c.push("opacity:0.5"):f==="italic"?c.push("font-style:italic"):f==="hidden"?c.push("visibility:hidden"):f==="strikethrough"?m.push("line-through"):m.push(f)}),m.length&&c.push("text-decoration:"+m.join(" "));let u=a.content;return(!a.link||l.length||c.length||Object.keys(d).length)&&(i?u='<span class="'+l.concat(c).join(" ")+'"'+p(d)+">"+u+"</span>":u='<span style="'+l.concat(c).join(";")+'"'+p(d)+">"+u+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(u='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+u+"</a>"),u}addDecoration(o){this.decorations.indexOf(o)<0&&this.decorations.push(o)}removeDecoration(o){let r=this.decorations.indexOf(o);for(;r>=0;)this.decorations.splice(r,1),r=this.decorations.indexOf(o)}};Ts.exports=xn});var on=200,La=2e3;function le(e,o,r,s="page"){let a=N(e,{...o,page_token:T(s)}),[i,l]=v({list:a,row:0}),c=Math.max(i.list===a?i.row:0,we("row")),m=Math.min((Math.floor((c+on/2)/on)+1)*on,La),d=N(e,{...o,page_token:T(s),per_page:m}),p=x(d,r),u=te(a);u.current=a;let f=Ut((h,b)=>{let g=u.current;l(w=>w.list===g&&b<=w.row?w:{list:g,row:b})},[]);return{...p,rows:p.data?.items??(p.error&&[]),outdated:Xo(p.of)!==Xo(d),onRange:f,pageParam:s}}function wt({list:{data:e}}){if(!e)return null;let o=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:o?n(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):n(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),T("page")&&t("a",{href:O({page:null,row:null}),children:n(`Newest
最新`)}),o&&t("a",{href:O({page:o,row:null}),children:n(`Older
更早`)})]})}function Se({list:e,empty:o,...r}){let s=e.data?.next_page_token;return t(y,{children:[t(re,{of:e}),t(I,{...r,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:!e.error&&o}),(s??T(e.pageParam))&&t("div",{class:"card-foot",children:[T(e.pageParam)&&t("a",{href:O({[e.pageParam]:null}),children:n(`First page
第一页`)}),s&&t("a",{href:O({[e.pageParam]:s}),children:n(`Next page
下一页`)})]})]})}var vt=({children:e})=>t(ve,{children:[t(ze,{name:"ns",label:n(`Namespace
命名空间`),main:!0}),e]}),ct=()=>({namespace:T("ns").trim()||"*"}),kt=()=>t(V,{name:"namespace",label:n(`Namespace
命名空间`),defaultValue:T("ns").trim()||Zt(),required:!0}),xt=({id:e})=>t("strong",{title:e,children:t(bt,{id:e})}),tt=e=>({title:n(`Actions
操作`),head:t(po,{children:n(`Actions
操作`)}),width:180,cell:o=>t("span",{class:"row-actions",children:e(o).map(r=>t(E,{action:r},r.verb))})});z(["off","已关闭"]);var jr=(e,o,r=!1)=>N(`/v1/secrets/${encodeURIComponent(o)}`,{namespace:e,force:r}),Fr=e=>({verb:e?n(`Replace
替换`):n(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(y,{children:[!e&&t(y,{children:[t(V,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0,hint:n(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(kt,{})]}),t("label",{class:"field",children:[n(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]})]}),targets:[{name:e?Z(S(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:o=>$("PUT",jr(e?.namespace??U(o,"namespace").trim(),e?.name??U(o,"name").trim()),{value:U(o,"value")})}]}),Na=e=>({verb:n(`Delete
删除`),dangerous:!0,body:t(Xe,{name:"force",label:n(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:Z(S(e)),requires:{to:"change secrets",namespace:e.namespace},perform:o=>$("DELETE",jr(e.namespace,e.name,o.has("force")))}]});function $a(){let e=le("/v1/secrets",ct(),{on:["audit"]}),o=location.protocol==="https:",r=x(o?null:"/v1/secure").data,s=o||r?.dev,a=Pe({to:"change secrets"});return t(j,{title:n(`Secrets
机密`),actions:s&&t(E,{action:Fr()}),children:[t("p",{class:"description",children:[n(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),r&&!s&&!a&&t(k,{tone:"info",children:[n(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(vt,{}),t(Se,{label:n(`Secrets
机密`),list:e,columns:[{title:n(`Name
名称`),cell:i=>t(xt,{id:S(i)})},{title:n(`Last set
上次设置`),width:ne,cell:i=>t(C,{at:i.set_at})},{title:n(`By
操作者`),cell:i=>t(J,{text:i.set_by})},tt(i=>[...s?[Fr(i)]:[],Na(i)])],keyOf:S,empty:n(`There are no secrets.
没有机密。`)})]})}z(["isolated","隔离"]);var Dr="abcdefghijklmnopqrstuvwxyz234567",Ea=52;async function Oa(e){let o=Array.from(crypto.getRandomValues(new Uint8Array(Ea)),i=>Dr[i%Dr.length]).join(""),r=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(o))),s={name:De(e,"name"),role:U(e,"role"),isolated:e.has("isolated"),namespaces:Ie(e,"namespaces"),as:Ie(e,"as"),expires_in:De(e,"expires"),digest:btoa(String.fromCharCode(...r))},a=await $("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${o}`}}function Fa(){let[e,o]=v("viewer"),[r,s]=v(!1);return t(y,{children:[t(V,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0}),t(pe,{name:"role",label:n(`Role
角色`),options:["viewer","operator","admin"].map(a=>[a,_(a)]),onChange:a=>o(a.currentTarget.value)}),e!=="admin"&&t(Xe,{name:"isolated",label:n(`Isolated: it can read only its own namespaces
隔离：只能读取自己的命名空间`),checked:r,onChange:()=>s(!r)}),(e==="operator"||e==="viewer"&&r)&&t(V,{name:"namespaces",label:n(`Namespaces
命名空间`),required:!0,hint:`${n(`Separated by commas.
用逗号分隔。`)} ${n(`* means all namespaces.
* 表示所有命名空间。`)}`}),e==="operator"&&t(V,{name:"as",label:n(`Jobs run as
作业运行用户`),hint:n(`Users, separated by commas. Without a user, the token cannot apply or delete jobs.
用户名，用逗号分隔。未指定用户时，此令牌不能应用或删除作业。`)}),t(V,{name:"expires",label:n(`Expires after
有效期`),placeholder:"90d",hint:n(`Leave empty for a token that never expires.
留空则永不过期。`)})]})}var Ir=e=>({verb:n(`Create a token
创建令牌`),icon:"plus",body:t(Fa,{}),targets:[{name:"",requires:{to:"administer"},perform:o=>Oa(o).then(e)}]});z(["expired","已过期"],["worker","工作节点"]);var ja=({name:e,role:o})=>({verb:n(`Revoke
吊销`),dangerous:!0,body:t(y,{children:[t("p",{children:o==="worker"?n(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):n(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),ut.value?.kind==="token"&&ut.value.name===e&&t(k,{tone:"warn",children:n(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>$("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),Da=e=>e.revoked_at?"revoked":e.expires_at&&F(e.expires_at)<=_e()?"expired":"valid",Ia=({role:e,isolated:o,job:r,namespaces:s,as:a})=>[_(e),o&&n(`isolated
隔离`),r&&Z(S(r)),s?.join(", "),a&&n(`as {users}
运行用户 {users}`,{users:a.join(", ")})].filter(Boolean).join(" · "),Ja=()=>[{title:n(`Name
名称`),share:16,cell:({name:e})=>t(xt,{id:e})},{title:n(`State
状态`),width:110,cell:e=>t(A,{state:Da(e)})},{title:n(`Rights
权限`),cell:e=>t(J,{text:Ia(e)})},{title:n(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(C,{at:e.revoked_at??e.expires_at})},{title:n(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(C,{at:e.last_used_at})},{title:n(`Created by
创建者`),width:180,show:"wide",cell:e=>t(J,{text:e.created_by})},{...tt(e=>e.revoked_at?[]:[ja(e)]),width:100}];function Ma({token:{name:e,token:o=""},onHide:r}){let s=()=>{navigator.clipboard.writeText(o).then(()=>Ke(n(`Copied.
已复制。`)),()=>Ke(n(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(k,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:n(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:o}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:n(`Copy
复制`)}),t("button",{onClick:r,children:n(`Close
关闭`)})]})]})})}function Ba(){let e=le("/v1/tokens",{},{on:["audit"]}),o=x("/v1/secure").data,[r,s]=v(),a=isSecureContext&&o?.pin;return t(j,{title:n(`Tokens
令牌`),actions:a&&!r&&t(E,{action:Ir(s)}),children:[o&&!o.secured&&t(k,{tone:"warn",children:[n(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),o&&!a&&t(k,{tone:"info",children:n(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),r&&t(Ma,{token:r,onHide:()=>s(void 0)}),t(Se,{label:n(`Tokens
令牌`),list:e,columns:Ja(),keyOf:({id:i})=>i,empty:n(`There are no tokens.
没有令牌。`)})]})}function za(){return ut.value?Pe({to:"administer"})?t(j,{title:n(`Tokens
令牌`),children:t(k,{tone:"info",children:n(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(Ba,{}):t(de,{})}function Wa(){let[e,o]=v("slack"),r={slack:"Slack",dingtalk:n(`DingTalk
钉钉`),feishu:n(`Feishu
飞书`),wecom:n(`WeCom
企业微信`),email:n(`Email
电子邮件`),pagerduty:"PagerDuty",webhook:"Webhook"};return t(y,{children:[t(pe,{name:"kind",label:n(`Type
类型`),options:Object.entries(r),value:e,onChange:s=>o(s.currentTarget.value)}),e==="email"&&t(y,{children:[t(V,{name:"server",label:n(`Mail server
邮件服务器`),placeholder:"mail.example.com:587",required:!0}),t(V,{name:"from",label:n(`Sender
发件人`),required:!0}),t(V,{name:"to",label:n(`Recipients, separated by commas
收件人（用逗号分隔）`),required:!0}),t(V,{name:"username",label:n(`User name
用户名`)}),t(V,{name:"password",label:n(`Password
密码`),class:"masked"})]}),e==="pagerduty"&&t(V,{name:"routing_key",label:n(`Routing key
路由密钥`),class:"masked",required:!0}),e!=="email"&&e!=="pagerduty"&&t(V,{name:"url",label:n(`Webhook URL
Webhook 地址`),type:"url",required:!0}),["dingtalk","feishu","webhook"].includes(e)&&t(V,{name:"secret",label:n(`Signing secret
签名密钥`),class:"masked"})]})}async function Va(e,o=U(e,"namespace").trim()){let s=Object.fromEntries(["name","kind","url","secret","routing_key","server","from","username","password"].map(l=>[l,De(e,l)])),a={jobs:[],receivers:[{...s,namespace:o,to:Ie(e,"to")}]};if(!(await $("POST","/v1/dry-run",a)).receivers?.[0]?.created)throw new ie(n(`A receiver with this name already exists. Choose another name.
已存在同名接收方，请换一个名称。`));await $("PUT","/v1/jobs",a)}var ho=e=>({verb:n(`Add a receiver
添加接收方`),icon:"plus",body:t(y,{children:[t("p",{children:n(`The receiver is notified about the problems of all jobs in its namespace.
接收方会收到其命名空间内所有作业的问题通知。`)}),t(V,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0}),e===void 0&&t(kt,{}),t(Wa,{})]}),targets:[{name:"",requires:{to:"apply",namespace:e},perform:o=>Va(o,e)}]});var nn=({spec:{namespace:e="default",name:o}})=>S({namespace:e,name:o});function qa(e){let{namespace:o,name:r}=e.spec,s=(l="")=>N(`/v1/receivers/${encodeURIComponent(r)}${l}`,{namespace:o}),a=Z(nn(e)),i=async()=>{let{delivered:l,error:c=""}=await $("POST",s("/test"));if(!l)throw new ie(n(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:c}))};return[{verb:n(`Test
测试`),body:t("p",{children:n(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:o},perform:i}]},{verb:n(`Delete
删除`),dangerous:!0,body:t("p",{children:n(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:{to:"apply",namespace:o},perform:()=>$("DELETE",s())}]}]}var Ua=({failures:e,withheld:o,messages:r})=>e?"failing":o?"withheld":r>0?"ok":"unused",Ha=()=>[{title:n(`Name
名称`),share:16,cell:e=>t(xt,{id:nn(e)})},{title:n(`State
状态`),width:110,cell:e=>t(A,{state:Ua(e)})},{title:n(`Destination or error
目标地址或错误`),cell:({spec:e,to:o,failures:r,last_error:s,withheld:a})=>t(J,{text:r?s:a??`${e.kind} · ${o}`})},{title:n(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>D(e)},{title:n(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(C,{at:e.sent_at})},{title:n(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>D(e)},{...tt(qa),width:150}],Ga=()=>[{title:n(`Time
时间`),width:180,show:"minor",cell:e=>t(C,{at:e.occurred_at})},{title:n(`Subject
对象`),share:16,cell:e=>e.job?t(ke,{id:S(e)}):t(J,{text:e.subject})},{title:n(`State
状态`),width:110,cell:e=>t(A,{state:e.status})},{title:n(`Event
事件`),width:100,show:"minor",cell:e=>t(J,{text:_(e.event)})},{title:n(`Receiver
接收方`),share:14,cell:e=>t(J,{text:e.receiver??e.to})},{title:n(`Last error
最近的错误`),cell:e=>t(J,{text:e.last_error})},{title:n(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(C,{at:e.status==="pending"?e.next_at:null})}];function Qa(){let e={on:["notification","audit"]},o=le("/v1/receivers",ct(),e),r=le("/v1/notifications",ct(),e,"notifications");return t(j,{title:n(`Receivers
接收方`),actions:t(E,{primary:!0,action:ho()}),children:[t("p",{class:"description",children:n(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(vt,{}),t(Se,{label:n(`Receivers
接收方`),list:o,columns:Ha(),keyOf:nn,empty:n(`There are no receivers.
没有接收方。`)}),t(L,{title:n(`Undelivered notifications
未送达的通知`),children:t(Se,{label:n(`Undelivered notifications
未送达的通知`),list:r,columns:Ga(),keyOf:({seq:s})=>String(s),empty:n(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}z(["expired","已过期"]);function Ka(){let e={job:n(`Job
作业`),labels:n(`Labels
标签`),...!Pe({to:"administer"})&&{node:n(`Node
节点`)}},[o,r]=v("job");return t(y,{children:[t(pe,{name:"kind",label:n(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>r(s.currentTarget.value)}),t(V,{name:o,label:e[o]??"",required:!0,autofocus:!0,placeholder:o==="labels"?"team=data, tier=batch":void 0},o),o!=="node"&&t(kt,{})]})}var Xa=e=>({namespace:U(e,"namespace").trim(),job:U(e,"job").trim(),labels:Ie(e,"labels"),node:U(e,"node").trim()}),Za=()=>({verb:n(`Create a silence
创建静音`),icon:"plus",body:t(y,{children:[t(Ka,{}),t(Rr,{})]}),targets:[{name:"",requires:{to:"operate"},perform:e=>$("POST","/v1/silences",{...Xa(e),...Ar(e)})}]}),Ya=()=>[{title:n(`Subject
对象`),cell:e=>t("strong",{children:t(J,{text:Lr(e)})})},{title:n(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(A,{state:e?"expired":"muted"})},{title:n(`Ends
结束时间`),width:180,cell:e=>t(C,{at:e.ends_at})},{title:n(`Reason
原因`),cell:({reason:e})=>t(J,{text:e})},{title:n(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t(J,{text:e})},{title:n(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>D(e)},{...tt(e=>e.ended?[]:[{...Nr(e),verb:n(`Expire
结束`)}]),width:100}];function ei(){let e=T("ended")!=="",o=le("/v1/silences",{...ct(),ended:e},{on:["audit","notification"],every:1e4});return t(j,{title:n(`Silences
静音`),actions:t(E,{action:Za()}),children:[t("p",{class:"description",children:n(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(vt,{children:t(Xe,{label:n(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>se(Ft({ended:e?null:1}))})}),t(Se,{label:n(`Silences
静音`),list:o,columns:Ya(),keyOf:({id:r})=>r,empty:n(`There are no silences.
没有静音。`)})]})}function go({label:e,text:o,onChange:r,diagnostics:s,reveal:a}){let i=te(null),[l,c]=v(),m=te({label:e,text:o,onChange:r});m.current={label:e,text:o,onChange:r},oe(()=>{let p;return import("./codeview-52VVUJUO.js").then(({CodeView:u})=>{let{label:f,text:h,onChange:b}=m.current,g=b&&(w=>m.current.onChange?.(w));i.current&&c(p=new u(i.current,f,h,g))},()=>c("failed")),()=>p?.destroy()},[]);let d=l==="failed"?void 0:l;return ye(()=>d?.setText(o),[d,o]),oe(()=>d?.mark(s??[]),[d,s]),oe(()=>a&&d?.reveal(a),[d,a]),t(y,{children:[!l&&t(de,{}),l==="failed"&&t(k,{tone:"bad",children:n(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!d})]})}function Jr(e){let[o,r]=e,s=o===255&&r===254?"utf-16le":o===254&&r===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function Mr(e){let o=new Map,r=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?o.set(i,l):s.trim()&&(r||=a+1)}),{values:Object.fromEntries(o),bad:r}}async function bo(e){if(e.size>16777216)throw new ie(n(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let o=Jr(new Uint8Array(await e.arrayBuffer()));if(o===void 0)throw new ie(n(`{name} is not text in UTF-8. Save it as UTF-8, and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return o}z(["off","已关闭"]);var oi={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},ni=e=>e==="crontab"||e==="systemd",Br="*";async function ri(e,o){let r=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(r.map(u=>[u,U(e,u).trim()])),l=U(e,"text"),c=l.trim()?[...o,{name:s,text:l}]:o,m=a===Br?{anywhere:!0}:{node:a},{parts:d,notes:p}=await $("POST","/v1/import",{format:s,files:c,...m,...i});if(d.length>1)throw new ie(n(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:d[0]??"",notes:p}}function rn({name:e,label:o,options:r}){return t("label",{class:"field",children:[o,t("select",{name:e,children:r.map(([s,a])=>t("option",{value:s,children:a},s))})]})}function si(){let[e,o]=v(""),r=x(N("/v1/nodes",{q:e.trim()})).data,s=(r?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=v(!1);return r?.next_page_token&&!a&&i(!0),t(y,{children:[a&&t("label",{class:"field",children:[n(`Filter by name
按名称筛选`),t("input",{type:"search",autocomplete:"off",value:e,onInput:l=>o(l.currentTarget.value)})]}),t(rn,{name:"node",label:n(`Node
节点`),options:[...s,[Br,n(`Any node
任意节点`)]]},s.join())]})}function ai({format:e}){return t(y,{children:[ni(e)&&t(si,{}),t("label",{class:"field",children:[n(`Time zone
时区`),t("input",{name:"timezone",placeholder:"UTC",autocomplete:"off"})]}),t("label",{class:"field",children:[n(`User, if the entry names none
用户（条目未指定时）`),t("input",{name:"user",autocomplete:"off"})]}),t("label",{class:"field",children:[n(`Mail server
邮件服务器`),t("input",{name:"smtp",placeholder:"localhost:25",autocomplete:"off"})]}),e==="crontab"&&t(y,{children:[t(rn,{name:"kind",label:n(`Kind of crontab
crontab 类型`),options:[["",n(`By its lines
按内容判断`)],["user",n(`Of a user
用户 crontab`)],["system",n(`Of the system
系统 crontab`)],["anacron","anacron"]]}),t(rn,{name:"cron",label:n(`Its cron
cron 程序`),options:[["",n(`Not known
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function zr({onImported:e,onClose:o}){let[r,s]=v("crontab"),[a,i]=v([]),[l,c]=v(!1),[m,d]=v({}),p=te(null),u=g=>d({error:H(g).message}),f=g=>{d({}),Promise.all(Array.from(g??[],async w=>({name:w.name,text:await bo(w)}))).then(w=>i(R=>[...R.filter(({name:B})=>!w.some(Q=>Q.name===B)),...w]),u)},h=g=>{g.dataTransfer?.types.includes("Files")&&(g.preventDefault(),g.type==="drop"&&f(g.dataTransfer.files))},b=g=>{g.preventDefault(),d({busy:!0}),ri(new FormData(g.currentTarget),a).then(e).then(o,u)};return t(Qe,{wide:!0,title:n(`Import from another scheduler
从其他调度器导入`),onClose:o,children:t("form",{class:"import",onSubmit:b,onDragOver:h,onDrop:h,children:[t("div",{class:"options",children:[t("label",{class:"field",children:[n(`Format
格式`),t("select",{name:"format",value:r,onChange:g=>s(g.currentTarget.value),children:Object.entries(oi).map(([g,w])=>t("option",{value:g,children:w},g))})]}),t(ai,{format:r})]}),t("label",{class:"field",children:[n(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:g=>c(g.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:g})=>t("span",{class:"tag",children:g},g)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:n(`Remove the files
移除文件`)})]}),m.error&&t(k,{tone:"bad",children:m.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>p.current?.click(),children:n(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:p,onChange:({currentTarget:g})=>{f(g.files),g.value=""}}),t("button",{type:"submit",class:"primary",disabled:m.busy===!0||!l&&a.length===0,children:n(`Put into the editor
放入编辑器`)})]})]})})}z(["leader","主节点"]);var ii=400,li=1e3;async function ci({name:e,text:o,variables:r,shadow:s},a){let{values:i,bad:l}=Mr(r);if(l)throw new ie(n(`Line {n} of the variables is not NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:l}),400);return $("POST",N("/v1/plan",{namespace:a,with_body:!0}),{files:[{name:e,text:o}],variables:i,shadow:s})}function yo({name:e,text:o,variables:r,shadow:s},a){let[i,l]=v({answered:""}),[c,m]=v(0),d=te({busy:!1,missed:!1,took:0});oe(()=>{let u=0,f=()=>{u=0,m(h=>h+1)};return ar(()=>({on:["job","pool","leader"]}),()=>u||=setTimeout(f,Math.max(li,mr(d.current.took))))},[]),oe(()=>{if(!i.error||!oo(i.error))return;let u=setTimeout(()=>m(f=>f+1),ht);return()=>clearTimeout(u)},[i]);let p=JSON.stringify([e,o,r,s,a]);return oe(()=>{let u=d.current,h=setTimeout(()=>{if(u.missed=u.busy)return;u.busy=!0;let b=performance.now();ci({name:e,text:o,variables:r,shadow:s},a).then(g=>l({answered:p,plan:g}),g=>l({answered:p,error:H(g)})).finally(()=>{u.busy=!1,u.took=performance.now()-b,u.missed&&m(g=>g+1)})},ii);return()=>clearTimeout(h)},[p,e,o,r,s,a,c]),{...i,request:p}}var We=100,jt=({jobs:e,pools:o=[],receivers:r=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...o,...r,...s].some(({changed:a})=>a),wo=({created:e,changed:o})=>e?"create":o?"update":"none",vo=({of:e})=>e.length>We?t(W,{children:n(`and {n} more
另有 {n} 项`,{n:e.length-We})}):null;function Wr({of:e=[]}){return t(y,{children:e.slice(0,We).map(o=>t(k,{tone:"warn",children:o},o))})}function Vr({error:e,onReveal:o}){return e.diagnostics.length===0?t(k,{tone:"bad",children:e.message}):t(y,{children:[e.diagnostics.slice(0,We).map((r,s)=>t(k,{tone:"bad",children:[r.line>0&&t("button",{class:"link place",onClick:()=>o(r),children:[r.file,":",r.line,":",r.column]})," ",t("strong",{lang:"en",children:r.summary}),t("p",{lang:"en",children:r.detail})]},s)),t(vo,{of:e.diagnostics})]})}function mi({job:e,zone:o}){return t("section",{class:"planned",children:[t("h3",{children:[t(A,{state:e.action})," ",t(bt,{id:S(e.job)}),e.paused&&t(A,{state:"paused"}),e.shadow&&t(A,{state:"shadow"})]}),!!e.changes?.length&&t(no,{changes:e.changes}),!!e.next?.length&&t("small",{children:n(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":n(`Due next
即将触发`),children:e.next.map(r=>t("li",{children:t(C,{at:r,zone:o})},r))})]})}function qr({of:e=[]}){return t(y,{children:e.slice(0,We).map(o=>t("section",{class:"planned",children:[t("h3",{children:[t(A,{state:wo(o)})," ",n(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:S(o),kind:o.kind})]}),o.attributes&&t("small",{children:o.attributes.join(", ")})]},S(o)))})}function Ur({of:e=[]}){return t(y,{children:e.slice(0,We).map(({kind:o,namespace:r,name:s="",...a})=>t("section",{class:"planned",children:t("h3",{children:[t(A,{state:wo(a)})," ",o==="calendar"?n(`Calendar {name}
日历 {name}`,{name:S({namespace:r,name:s})}):n(`Defaults of namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:r})]})},`${o} ${r}/${s}`))})}function Hr({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:n(`Notes of the import
导入说明`)}),e.length===0&&t("p",{class:"muted",children:n(`Everything was carried over.
所有内容均已转换。`)}),e.slice(0,We).map(({file:o,line:r,level:s,message:a},i)=>t("p",{children:[t(A,{state:s})," ",t("span",{class:"mono",children:r?`${o}:${r}`:o})," ",t("span",{lang:"en",children:a})]},i)),t(vo,{of:e})]})}function ko({plan:e}){let o=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,r=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(y,{children:[t(Wr,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:t("h3",{children:[t(A,{state:wo(s)})," ",n(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]})},s.name)),t(qr,{of:e.receivers}),t(Ur,{of:e.declared}),r.slice(0,We).map(s=>t(mi,{job:s,zone:o(s)},S(s.job))),t(vo,{of:r}),!jt(e)&&t(W,{children:n(`Nothing would change.
没有任何变更。`)})]})}function Gr({answer:e}){return t("div",{class:"saved",role:"status",children:[t(k,{tone:"info",children:n(`Saved.
已保存。`)}),t(Wr,{of:e.warnings}),t(qr,{of:e.receivers}),t(Ur,{of:e.declared}),e.items.slice(0,We).map(o=>t("section",{class:"planned",children:t("h3",{children:[t(A,{state:wo(o)})," ",t(lo,{id:S(o.job)}),o.shadow&&t(A,{state:"shadow"}),t("span",{class:"muted",children:n(`Version {version}
版本 {version}`,{version:String(o.version)})})]})},S(o.job))),t(vo,{of:e.items})]})}var sn="(form)",an=(e,o)=>$("GET",q(e,"",{version:o})),ln=async e=>(await $("POST","/v1/print",{job:e})).text??"";function Qr(e,o){let r=`${e} ${o}`,[s,a]=v({});return oe(()=>{if(!o)return;let i=!1;return an(e,o).then(({spec:l={}})=>ln(l)).then(l=>i||a({data:l,of:r}),l=>i||a({error:H(l),of:r})),()=>{i=!0}},[e,o,r]),s.of===r?s:{}}function xo(e){let o=e?q(e,"/versions"):null,{data:r,of:s}=x(o,{on:["job"],job:e});return s===o&&r?.items||[]}var cn=e=>e.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/,"$1");function To({versions:e,form:o}){let{file:r="",commit:s}=e.find(a=>a.commit)??e[0]??{};return s?t(k,{tone:"warn",children:n(`This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.
此作业来自 Git（{file}，提交 {commit}）。请在 Git 中修改：下次从 Git 应用时，在此处所做的更改会被覆盖。`,{file:r,commit:cn(s)})}):!o||!r||r===sn?null:t(k,{tone:"info",children:n(`This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.
此作业应用自 {file}。表单会保留所有设置，但不保留该文件中的注释和变量。`,{file:r})})}var di=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`;function Kr({original:e,version:o,namespace:r}){let s=`draft ${T("job")}`,[a,i]=v(()=>({...Ht("sessionStorage",s)})),[l,c]=v({}),[m,d]=v(),[p,u]=v(),[f,h]=v(!1),b=te(null),g={...e,...a},{plan:w,error:R,request:B,answered:Q}=yo(g,r),ae=Q===B,ee=l.saved?.request===B?l.saved.answer:void 0;ye(()=>Ee("sessionStorage",s,ee?void 0:a),[s,a,ee]);let be=P=>{i(K=>({...K,...P,base:K.base??(P.text===void 0?void 0:o)})),c(K=>({...K,saved:void 0})),d(void 0)},Lt=P=>c({error:H(P).message}),ue=Pe({to:"apply"}),qo=ae&&w!==void 0&&jt(w)&&!l.busy&&!ee,Nt=async()=>{c({busy:!0});let P=await $("PUT",N("/v1/jobs",{namespace:r}),w?.apply);c({saved:{request:B,answer:P}}),i(K=>({...K,base:P.items.find(({job:Te})=>S(Te)===T("job"))?.version??K.base})),Xt()},zt=P=>{let K=P.files?.[0];K&&bo(K).then(Te=>be({name:K.name,text:Te,notes:void 0}),Te=>d(H(Te).message)),P.value=""},Wt=t(y,{children:[g.text!==e.text&&!ee&&t("button",{onClick:()=>i({}),children:n(`Discard changes
放弃修改`)}),t("button",{onClick:()=>b.current?.click(),children:n(`Open a file
打开文件`)}),t("button",{"aria-disabled":ue!=="",title:ue||void 0,onClick:()=>h(!ue),children:n(`Import
导入`)}),f&&t(zr,{onImported:be,onClose:()=>h(!1)}),t("input",{type:"file",hidden:!0,ref:b,onChange:P=>zt(P.currentTarget)})]}),Uo=t(y,{children:[t("label",{class:"shadow-mode",title:n(`Jobs that are new record their times and start nothing, until they are released.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:g.shadow??!1,onChange:P=>be({shadow:P.currentTarget.checked})}),n(`Shadow mode
影子模式`)]}),t(to,{class:"primary save",off:!qo,denied:ue,onClick:()=>{Nt().catch(Lt)},children:n(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t(L,{title:g.name,actions:Wt,children:[t(go,{label:n(`Job file
作业文件`),text:g.text,onChange:P=>be({text:P}),diagnostics:ae?R?.diagnostics.filter(({file:P})=>P===g.name):void 0,reveal:p}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[n(`Namespace
命名空间`),t("input",{value:T("ns"),placeholder:r,onInput:P=>Fe({ns:P.currentTarget.value})})]}),t("label",{class:"field",children:[n(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:g.variables,onInput:P=>be({variables:P.currentTarget.value})})]})]})]}),t(L,{title:n(`What Save would do
保存后的效果`),actions:Uo,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":n(`What Save would do
保存后的效果`),"aria-busy":!ae,children:[a.base!==void 0&&o!==void 0&&o>a.base&&t(k,{tone:"warn",children:n(`You began with version {base}. Save would replace version {version}, which was applied since.
您的修改基于版本 {base}。保存将覆盖此后应用的版本 {version}。`,{base:String(a.base),version:String(o)})}),Qo.value&&t(k,{tone:"warn",children:Qo.value}),l.error&&t(k,{tone:"bad",children:l.error}),m&&t(k,{tone:"bad",children:m}),ee&&t(Gr,{answer:ee}),ue&&t(k,{tone:"info",children:ue}),R&&!ue&&t(Vr,{error:R,onReveal:P=>u({...P})}),a.notes&&t(Hr,{of:a.notes}),w&&!ee&&t(ko,{plan:w})]})})]})}var pi=({form:e,text:o,verified:r})=>e==="json"||!r&&/\b(var|local)[.[]|\bfile\(/.test(o);function ui({job:e,source:o,namespace:r}){let s=pi(o)&&T("form")!=="hcl",a=Qr(e,s?o.version:0),{name:i}=Oe(e);return t(y,{children:[s&&o.form==="hcl"&&t(k,{tone:"info",children:[n(`The job's file uses variables or other files, so the editor shows their values.
此作业的文件使用了变量或其他文件，因此编辑器显示的是它们的值。`)," ",t("a",{href:O({form:"hcl"}),children:n(`Edit the block as it was applied
编辑应用时的原文`)})]}),t(M,{of:s?a:{data:o.text},children:l=>t(Kr,{version:o.version,original:{name:`${i}.${s?"hcl":o.form}`,text:l,variables:""},namespace:r})})]})}function fi(){let e=T("job"),o=e?q(e,"/source"):null,r=x(o,{on:["job"],job:e}),s=xo(e),a=T("ns").trim()||(e?Oe(e).namespace:Yt()),i=t("a",{class:"button",href:N("/ui/edit",{job:e}),children:n(`Use the form
使用表单`)});return t(j,{title:n(`Apply
应用`),actions:i,fill:!0,children:[t(To,{versions:s}),lt.value?e?t(M,{of:r.error||r.of===o?r:{},children:l=>t(ui,{job:e,source:l,namespace:a},[lt.value,e].join())}):t(Kr,{original:{name:"jobs.hcl",text:di,variables:""},namespace:a},lt.value):t(de,{})]})}function mn({of:{principal:e,kind:o,claimed:r,address:s}}){let a=[e&&_(o),r&&n(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??_(o)} · ${a}`,children:[e??_(o)," ",t("small",{children:a})]})}var hi=()=>[{title:n(`Time
时间`),width:ne,cell:e=>t(C,{at:e.time})},{title:n(`Change
操作`),width:160,cell:e=>_(e.command)},{title:n(`Subject
对象`),cell:({subject:e})=>t(J,{text:e})},{title:n(`By
操作者`),cell:e=>t(mn,{of:e})}];function gi(){let e={subject:T("subject").trim(),principal:T("principal").trim()},o=le("/v1/audit",e,{on:["audit"]});return t(j,{title:n(`Audit
审计`),fill:!0,children:[t(ve,{children:[t(ze,{name:"subject",label:n(`Filter by subject
按对象筛选`),main:!0}),t(ze,{name:"principal",label:n(`Exact user
操作者（全名）`)})]}),t(re,{of:o}),t(I,{main:!0,label:n(`Audit
审计`),columns:hi(),rows:o.rows,outdated:o.outdated,keyOf:({seq:r})=>String(r),onRange:o.onRange,empty:!o.error&&n(`No change matches the filter.
没有符合条件的操作。`)}),t(wt,{list:o})]})}var bi=.85;function xe({used:e,limit:o,text:r}){let s=o>0?Math.min(e/o,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=bi?"warn":"busy",style:{width:`${s*100}%`}})}),r??`${D(e)} / ${D(o)}`]})}function Dt(e){let o=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),r=e/1024**o;return`${r.toFixed(o>0&&r<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][o]??""}`}var dn=(e=0)=>`${Math.round(e*100)}%`,yi=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${n(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min,max:e.max})}`;function wi({steps:e}){return t("span",{class:"spaced",children:e.map(({request:o,state:r,name:s,error:a})=>t("span",{title:a,children:t(A,{state:r,children:[s,_(r),a].filter(Boolean).join(" · ")})},o))})}var vi=()=>[{title:n(`Time
时间`),width:ne,cell:({at:e})=>t(C,{at:e})},{title:n(`Decision
决策`),width:190,cell:({kind:e,nodes:o,want:r})=>`${e==="up"?n(`Scale up
扩容`):n(`Scale down
缩容`)} ${o} → ${r}`},{title:n(`Load
负载`),width:80,show:"minor",cell:({load:e})=>dn(e)},{title:n(`Reason
原因`),cell:({reason:e})=>t(J,{text:e})},{title:n(`Steps
步骤`),cell:wi}];function ki({events:e}){let o=e.flatMap(({steps:r})=>r.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return o===""?null:t(k,{tone:"bad",children:[n(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在供应方释放它们，然后执行：`,{requests:o})," ",t("code",{children:"rota autoscale resume"})]})}function xi({settings:e}){let o=x("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,r=s=>o?o.servers[s]+o.workers[s]:0;return t("div",{class:"card padded",children:t(me,{rows:[[n(`Provider
提供方`),e.provider?_(e.provider):n(`off
已关闭`)],[n(`Nodes ready
就绪节点`),o&&String(r("ready_for_jobs"))],[n(`Load
负载`),o&&t(xe,{used:r("load"),limit:r("capacity")})],[n(`Limits
范围`),e.provider&&n(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[n(`Limits by time of day
分时段范围`),e.hours?.map(yi).join(" · ")],[n(`New nodes per hour
每小时最多新增`),e.max_per_hour],[n(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[n(`Scale up above
扩容阈值`),e.provider&&dn(e.scale_up_at)],[n(`Scale down below
缩容阈值`),e.provider&&dn(e.scale_down_at)],[n(`Window
观察窗口`),e.provider&&Be(e.window)],[n(`Scale-up cooldown
扩容冷却`),e.provider&&Be(e.up_cooldown)],[n(`Scale-down cooldown
缩容冷却`),e.provider&&Be(e.down_cooldown)]]})})}function Ti(){let e=x("/v1/autoscale",{on:["node","audit"],every:5e3});return t(j,{title:n(`Autoscaling
自动伸缩`),children:t(M,{of:e,children:({settings:o,events:r})=>t(y,{children:[t(ki,{events:r}),t(xi,{settings:o}),t(L,{title:n(`Decisions
决策`),children:o.provider||r.length>0?t(I,{label:n(`Decisions
决策`),columns:vi(),rows:r,keyOf:({index:s})=>String(s),empty:n(`None yet.
暂无。`)}):t(W,{children:[t("p",{children:n(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}z(["off","已关闭"]);var pn=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],Ci=["UTC",...Intl.supportedValuesOf("timeZone")];function Si({dst:e}){if(!e)return null;let o=e==="gap"?n(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):n(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:o,children:[t(A,{state:"late",children:_(e)}),o]})}var _i=e=>[{title:n(`Due
计划时间`),width:ne,cell:({time:o})=>t(C,{at:o,zone:e})},{title:e,width:230,show:"minor",cell:({time:o})=>t("span",{class:"mono local",children:o})},{title:n(`From now
距现在`),width:130,cell:({time:o})=>t(gt,{at:o})},{title:n(`Daylight saving
夏令时`),cell:Si}];function un({name:e,label:o,placeholder:r,list:s}){return t("label",{class:"field",children:[o,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:T(e),placeholder:r,spellcheck:!1,autocomplete:"off",onInput:a=>Fe({[e]:a.currentTarget.value})})]})}function Pi(){let e=T("expr").trim()||pn[0],o=T("tz").trim()||"UTC",r=x(N("/v1/cron",{expr:e,tz:o,after:T("after").trim(),lang:Ge.value}),{every:1e4});return t(j,{title:n(`Cron
Cron`),zone:G(void 0,o),children:[t("div",{class:"card padded cron",children:[t(un,{name:"expr",label:n(`Expression
表达式`),placeholder:pn[0]??""}),t(un,{name:"tz",label:n(`Time zone
时区`),placeholder:o,list:"zones"}),t(un,{name:"after",label:n(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),t("datalist",{id:"zones",children:Ci.map(s=>t("option",{value:s},s))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:n(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),pn.map(s=>t("a",{class:"tag mono",href:O({expr:s}),children:s},s))]})]}),t(M,{of:r,children:({words:s,timezone:a,times:i})=>t(L,{title:s,class:"cron-times",children:t(I,{label:n(`Due times
计划时间`),columns:_i(a),rows:i,keyOf:({time:l})=>l,empty:n(`This expression has no future times.
不会再触发。`)})})})]})}z(["leader","主节点"]);function Ri({from:e,until:o,restarted:r}){let s=he(F(o)-F(e)),a=r?n(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):n(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:F(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var Ai=()=>[{title:n(`Time
时间`),width:ne,cell:({at:e,job:o})=>t(C,{at:e,job:o})},{title:n(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>_(e)},{title:n(`Event
事件`),width:130,cell:({state:e})=>t(A,{state:e})},{title:n(`Subject
对象`),share:16,cell:({subject:e,job:o})=>o?t(ke,{id:o}):e?t(Ye,{names:[e]}):t(ge,{})},{title:n(`Details
详情`),cell:({subject:e,job:o,detail:r})=>t(J,{text:[o&&e,r].filter(Boolean).join(" · "),job:o})},{title:n(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(X,{id:e})}],Li="draining,maintenance,standby,faulty,down,left";function Ni(){let e=x("/v1/outages",{on:["leader"],every:1e4}),o=x("/v1/nodes?role=server&per_page=1000",{on:["node"]}),r=x(`/v1/nodes?role=worker&state=${Li}&per_page=1000`,{on:["node"]}),s=x("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),a=[e,o,r,s],i=[...nr.value,...e.data?.items.map(Ri)??[],...[o,r].flatMap(({data:c})=>c?.items.map(m=>rr(m,m.set_status))??[]),...s.data?.items.map(c=>sr(c))??[]],l=[...new Map(i.map(c=>[c.id,c])).values()].filter(({kind:c})=>!T("kind")||c===T("kind")).sort((c,m)=>m.at-c.at);return t(j,{title:n(`Events
事件`),fill:!0,children:[t(ve,{children:[t(Re,{name:"kind",label:n(`Kind
类型`),all:n(`Any kind
所有类型`),words:["leader","node","notification"]}),t("span",{class:"muted",children:n(`The cluster stores periods without a leader, each node's latest status, and undelivered notifications. Other events appear only if this tab has seen them.
集群保留无主时段、各节点最近设置的状态和未送达的通知，其余为本标签页观察到的事件。`)})]}),t(re,{of:a.find(({error:c})=>c)??{}}),t(I,{main:!0,label:n(`Events
事件`),columns:Ai(),rows:a.every(({data:c,error:m})=>c??m)?l:void 0,keyOf:({id:c})=>c,empty:n(`There are no events.
没有事件。`)})]})}var Xr=e=>/(?<!\$)\$\{/.test(e),Zr=e=>/(?<!\$)\$\{expr\./.test(e),Yr=e=>e.split("${").join("$${"),es=e=>e.split("$${").join("${"),Ve=(e=[],o,r)=>e.map((s,a)=>a===o?{...s,...r}:s),qe=(e=[],o)=>e.filter((r,s)=>s!==o),Tt=(e=[],o,r)=>[...e.filter(s=>s!==o),...r?[o]:[]];function Co(e,o=[]){let r=o.length+1;for(;o.some(({name:s})=>s===`${e}${r}`);)r++;return`${e}${r}`}function fn(e,o,r){let s=e.tasks?.[o]?.name,a=l=>l===s?r:l,i=e.tasks?.map(l=>({...l,depends_on:l.depends_on?.flatMap(c=>a(c)??[]),shards:l.shards&&{...l.shards,items_from:a(l.shards.items_from)}}));return{...e,tasks:r===void 0?qe(i,o):Ve(i,o,{name:r}),output_from:a(e.output_from),notify:e.notify?.filter(({task:l})=>r!==void 0||l!==s).map(l=>({...l,task:a(l.task),params_from:a(l.params_from)}))}}function ts(e,o,r){let s=o==="http";return{driver:o,command:s?void 0:e.command,args:s||o==="shell"?void 0:e.args,env:s?void 0:e.env,user:s?void 0:e.user??r,shell:void 0,http:s?{url:""}:void 0,container:o==="podman"?{image:""}:void 0}}function os({name:e,driver:o,command:r,http:s,container:a}){return!e||!(o==="shell"||o==="exec"?r:s?.url??a?.image??!0)}function ns(e,o){let r=new Set(o?.tasks?.map(({command:a})=>a)),s=({driver:a,command:i})=>a==="shell"&&i?.includes(`
`)&&!r.has(i)?i.replace(/\n?$/,`
`):i;return{...e,tasks:e.tasks?.map(a=>({...a,command:s(a)}))}}function hn({add:e=[],mute:o=[]},r,s){return e.includes(s)||r.includes(s)&&!o.includes(s)&&!o.includes("all")}function rs(e=[],o,r,s,a){let i=e.find(m=>m.name===o)??{name:o},l={...i,add:Tt(i.add,s,!1),mute:Tt(i.mute,s,!1)};return hn(l,r,s)!==a&&l[a?"add":"mute"].push(s),(e.includes(i)?e.map(m=>m===i?l:m):[...e,l]).filter(({add:m,mute:d,after_failures:p})=>!!m?.length||!!d?.length||!!p)}function ss(e,o){let r=new Map,s="job";for(let a of e.split(`
`).slice(0,Math.max(0,o))){let i=/^ {2}(\w+) (".*" )?\{$/.exec(a)?.[1];i&&(s=`${i} ${r.get(i)??0}`,r.set(i,(r.get(i)??0)+1))}return s}z(["off","已关闭"]);function Y({label:e,value:o,onChange:r,hint:s,rows:a,wide:i,type:l="text",...c}){let m=Kn(),d={...c,id:m,value:o??"",spellcheck:!1,autocomplete:"off",autocapitalize:"off","aria-describedby":s&&`${m}-hint`,onInput:p=>r(p.currentTarget.value)};return t("div",{class:i??a?"field wide":"field",children:[t("label",{for:m,children:e}),a?t("textarea",{...d,class:"mono",rows:Math.min(20,Math.max(a,d.value.split(`
`).length))}):t("input",{...d,type:l}),s&&t("small",{id:`${m}-hint`,children:s})]})}function Ue({value:e,onChange:o,hint:r,...s}){let a=e??"",[i]=v(Xr(a)),[l]=v(Zr(a)),c=s.rows??(a.includes(`
`)?1:void 0);if(!i)return t(Y,{...s,rows:c,hint:r,value:es(a),onChange:d=>o(Yr(d))});let m=l?n(`This value contains an expression. Edit it as HCL.
此值包含表达式，请以 HCL 编辑。`):n("In this value, ${…} is replaced when the task starts. Write $${ for the characters themselves.\n此值中的 ${…} 会在任务启动时被替换。如需这些字符本身，请写 $${。");return t(Y,{...s,rows:c,hint:m,readOnly:l,value:a,onChange:o})}function He({label:e,name:o,value:r,options:s,onChange:a}){return t("label",{class:"field",children:[e,t("select",{name:o,value:r,onChange:i=>a(i.currentTarget.value),children:Object.entries(r in s?s:{...s,[r]:r}).map(([i,l])=>t("option",{value:i,children:l},i))})]})}function Ne({label:e,checked:o=!1,onChange:r}){return t("label",{class:"check",children:[t("input",{type:"checkbox",checked:o,onChange:s=>r(s.currentTarget.checked)}),e]})}function Ct({label:e,children:o}){return t("div",{class:"field wide",role:"group","aria-label":e,children:[e,t("div",{class:"checks",children:o})]})}var as=[86400,3600,60,1];function mt({label:e,name:o,value:r,placeholder:s,onChange:a}){let[{amount:i,unit:l},c]=v(()=>{let p=eo(r??"")/1e3,u=p?as.find(f=>p%f===0)??1:60;return{amount:p?String(p/u):"",unit:u}}),m=(p,u)=>{c({amount:p,unit:u}),a(Number(p)?`${(Number(p)*u).toFixed(3)}s`:void 0)},d=[n(`days
天`),n(`hours
小时`),n(`minutes
分钟`),n(`seconds
秒`)];return t("div",{class:"field",children:[e,t("div",{class:"amount",children:[t("input",{type:"number",name:o,min:0,step:"any","aria-label":e,placeholder:s,value:i,onInput:p=>m(p.currentTarget.value,l)}),t("select",{name:`${o}-unit`,"aria-label":n(`Unit of: {field}
{field}的单位`,{field:e}),value:l,onChange:p=>m(i,Number(p.currentTarget.value)),children:as.map((p,u)=>t("option",{value:p,children:d[u]},p))})]})]})}function gn({of:e}){return t(y,{children:e.map(({summary:o,detail:r},s)=>t(k,{tone:"bad",children:t("span",{lang:"en",children:r||o})},s))})}function $e({title:e,problems:o=[],onRemove:r,children:s}){return t("div",{class:"item",role:"group","aria-label":e,children:[s,t(gn,{of:o}),r&&t("button",{type:"button",class:"link remove","aria-label":`${n(`Remove
移除`)} ${e}`,onClick:r,children:n(`Remove
移除`)})]})}function is({spec:e,change:o,problemsOf:r}){let s=x(N("/v1/receivers",{namespace:e.namespace,per_page:1e3}),{on:["audit"]}),a={failure:n(`A run fails
运行失败`),recovered:n(`The job recovers
作业恢复`),missed:n(`A run is missed
错过运行`),late:n(`A run is late
运行延迟`),success:n(`A run succeeds
运行成功`)},i=({items:l})=>{let c=l.filter(m=>!m.spec.every);return c.length===0?t(W,{children:n(`This namespace has no receivers.
此命名空间没有接收方。`)}):c.map(({spec:{name:m,kind:d,on:p=[]}})=>{let u=e.receivers?.findIndex(f=>f.name===m)??-1;return t($e,{title:m,problems:r(`receiver ${u}`),children:t(Ct,{label:n(`Notify {name} ({kind}) when:
在以下情况通知 {name}（{kind}）：`,{name:m,kind:d}),children:Object.entries(a).map(([f,h])=>t(Ne,{label:h,checked:hn(e.receivers?.[u]??{},p,f),onChange:b=>o({receivers:rs(e.receivers,m,p,f,b)})},f))})},m)})};return t(L,{title:n(`Alerts
告警`),actions:t(E,{action:ho(e.namespace)}),children:t(M,{of:s,children:i})})}function $i(e=""){if(/^\w+$/.test(e))return n(`Scripts read it as {variable}.
脚本中通过 {variable} 读取。`,{variable:`$ROTA_PARAM_${e.toUpperCase()}`})}function ls({spec:{params:e=[]},change:o,problemsOf:r}){let s=()=>o({params:[...e,{name:Co("param",e),default:""}]}),a={"":n(`Text
文本`),number:n(`Number
数字`),bool:n(`True or false
布尔值`)};return t(L,{title:n(`Parameters
参数`),actions:t("button",{onClick:s,children:n(`Add a parameter
添加参数`)}),children:[e.length===0&&t(W,{children:n(`A parameter is a value that you can set when you start the job.
参数是启动作业时可以设置的值。`)}),e.map((i,l)=>{let c=m=>o({params:Ve(e,l,m)});return t($e,{title:`${n(`Parameter
参数`)} ${l+1}`,problems:r(`param ${l}`),onRemove:()=>o({params:qe(e,l)},!0),children:[t(Y,{label:n(`Parameter name
参数名称`),name:"param",value:i.name,hint:$i(i.name),onChange:m=>c({name:m})}),t(He,{label:n(`Type
类型`),name:"type",value:i.type==="string"?"":i.type??"",options:a,onChange:m=>c({type:m})}),!i.required&&t(Y,{label:n(`Default value
默认值`),name:"default",value:i.default,onChange:m=>c({default:m})}),t(Y,{label:n(`Description
描述`),name:"param-description",wide:!0,value:i.description,onChange:m=>c({description:m})}),t(Ne,{label:n(`Required
必填`),checked:i.required,onChange:m=>c({required:m,default:m?void 0:""})})]},l)})]})}var Ei=100;function cs(e){let o=JSON.stringify(e),[r,s]=v({of:"",text:""});oe(()=>{let m=!1,d=()=>{ln(JSON.parse(o)).then(u=>m||s({of:o,text:u}),u=>{m||(s(f=>({...f,of:o,error:H(u)})),oo(H(u))&&(p=setTimeout(d,ht)))})},p=setTimeout(d,Ei);return()=>{m=!0,clearTimeout(p)}},[o]);let{plan:a,error:i,request:l,answered:c}=yo({name:sn,text:r.text,variables:""},"");return r.error?{text:r.text,error:r.error,current:r.of===o}:{text:r.text,plan:a,error:i,current:r.of===o&&c===l}}function ms({spec:{namespace:e="",name:o},reviewed:{text:r,plan:s,error:a,current:i},base:l,blocked:c,onSaved:m,onDiscard:d}){let[p,u]=v({}),f=s?.jobs[0],h=l===0&&f!==void 0&&f.action!=="create",b=c||(h?n(`A job with this name already exists. Choose another name.
已存在同名作业，请换一个名称。`):""),g=async()=>{u({busy:!0}),await $("PUT","/v1/jobs",{...s?.apply,expect:[{job:f?.job??{namespace:e,name:o},version:l}]}),Xt(),m()},w=t(to,{class:"primary save",off:!i||!s||!jt(s)||b!==""||p.busy,denied:Pe({to:"apply",namespace:e}),onClick:()=>{g().catch(R=>u({error:H(R).message}))},children:n(`Save
保存`)});return t("div",{class:"stack review",children:[t(L,{title:n(`What Save would do
保存后的效果`),actions:w,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":n(`What Save would do
保存后的效果`),"aria-busy":!i,children:[p.error&&t(k,{tone:"bad",children:p.error}),b&&t(W,{children:b}),!b&&a&&(a.diagnostics.length>0?t(gn,{of:a.diagnostics}):t(k,{tone:"bad",children:a.message})),!b&&s&&t(ko,{plan:s})]})}),t(L,{title:n(`Job file
作业文件`),actions:d&&t("button",{onClick:d,children:n(`Discard changes
放弃修改`)}),children:t("pre",{tabIndex:0,role:"group","aria-label":n(`Job file
作业文件`),children:r})})]})}var So=["MON","TUE","WED","THU","FRI","SAT","SUN"],Oi=/^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;function ds({cron:e="",every:o,at:r}){let[s,a="0",i="9",l="*",c="*"]=Oi.exec(e)??[],m={time:`${i.padStart(2,"0")}:${a.padStart(2,"0")}`,days:c==="*"?So.slice(0,5):c.split(","),day:l==="*"?"1":l};return o||r?{...m,repeat:o?"interval":"at"}:!s||l!=="*"&&c!=="*"?{...m,repeat:"cron"}:{...m,repeat:c!=="*"?"weekly":l!=="*"?"monthly":"daily"}}function ps(e,{time:o,days:r,day:s}){let[a=0,i=0]=o.split(":").map(Number),l=e==="monthly"?s:"*",c=e==="weekly"?So.filter(m=>r.includes(m)).join():"*";return o&&l&&c?`${i} ${a} ${l} * ${c}`:""}var Fi=["UTC",...Intl.supportedValuesOf("timeZone")],bn=()=>({cron:"0 9 * * *",timezone:Intl.DateTimeFormat().resolvedOptions().timeZone});function ji({spec:e,schedule:{cron:o,timezone:r=e.timezone}}){let s={expr:o,tz:r,n:3,lang:Ge.value,job:e.name,namespace:e.namespace},{data:a}=x(o?N("/v1/cron",s):null);return t("p",{class:"wide upcoming",role:"status",children:[a&&t("strong",{children:`${a.words} (${a.timezone})`}),a?.times.map(({time:i})=>t(C,{at:i,zone:a.timezone},i))]})}function Di({schedule:e,change:o}){let[{repeat:r,...s},a]=v(()=>ds(e)),i=(c,m=r)=>{a({...s,...c,repeat:m});let d=m==="cron"?e.cron??"":ps(m,{...s,...c}),p={at:void 0,every:void 0,from:void 0,cron:void 0};o(m==="interval"?{...p,every:"1h",day_match:void 0}:{...p,cron:d})},l={daily:n(`Every day
每天`),weekly:n(`Every week
每周`),monthly:n(`Every month
每月`),interval:n(`At an interval
按固定间隔`),cron:n(`Cron expression
Cron 表达式`),...r==="at"&&{at:n(`At fixed times
在指定时间`)}};return t(y,{children:[t(He,{label:n(`Repeat
重复`),name:"repeat",value:r,options:l,onChange:c=>i({},c)}),r==="monthly"&&t(Y,{label:n(`Day of the month
每月几号`),name:"day",type:"number",value:s.day,onChange:c=>i({day:c})}),["daily","weekly","monthly"].includes(r)&&t(Y,{label:n(`Time of day
时间`),name:"time",type:"time",value:s.time,onChange:c=>i({time:c})}),r==="interval"&&t(mt,{label:n(`Interval
间隔`),name:"every",value:e.every,onChange:c=>o({every:c})}),r==="cron"&&t(Y,{label:n(`Expression
表达式`),name:"cron",placeholder:"*/15 9-17 * * MON-FRI",value:e.cron,onChange:c=>o({cron:c})}),t(Y,{label:n(`Time zone
时区`),name:"timezone",list:"zones",value:e.timezone,onChange:c=>o({timezone:c})}),r==="weekly"&&t(Ct,{label:n(`Days of the week
星期`),children:So.map((c,m)=>t(Ne,{label:at(`2024-01-0${m+1}`,{weekday:"short"}),checked:s.days.includes(c),onChange:d=>i({days:Tt(s.days,c,d)})},c))})]})}function us({spec:e,change:o,problemsOf:r}){let{schedules:s=[]}=e,a=t("button",{onClick:()=>o({schedules:[...s,bn()]}),children:n(`Add a schedule
添加计划`)});return t(L,{title:n(`Schedule
计划`),actions:a,children:[s.length===0&&t(W,{children:n(`The job has no schedule.
此作业没有计划。`)}),s.map((i,l)=>t($e,{title:`${n(`Schedule
计划`)} ${l+1}`,problems:r(`schedule ${l}`),onRemove:()=>o({schedules:qe(s,l)},!0),children:[t(Di,{schedule:i,change:c=>o({schedules:Ve(s,l,c)})}),i.cron&&t(ji,{spec:e,schedule:i})]},l)),t("datalist",{id:"zones",children:Fi.map(i=>t("option",{value:i},i))})]})}function Ii([e,o],r){let s=/^\$\{secrets\.([^}]+)\}$/.exec(o)?.[1];return{name:e,value:s??o,secret:s!==void 0,key:r}}function fs({task:e,change:o}){let[r,s]=v(()=>Object.entries(e.env??{}).map(Ii)),a=l=>{s(l);let c=l.filter(({name:m,value:d,secret:p})=>m&&(d||!p));o({env:Object.fromEntries(c.map(({name:m,value:d,secret:p})=>[m,p?`\${secrets.${d}}`:d]))})},i=()=>s([...r,{name:"",value:"",secret:!1,key:(r.at(-1)?.key??0)+1}]);return t(y,{children:[r.map(({name:l,value:c,secret:m,key:d},p)=>{let u=b=>a(Ve(r,p,b)),f=m?Y:Ue,h=l!==""&&r.slice(p+1).some(b=>b.name===l);return t("div",{class:"wide row",children:[t(Y,{label:n(`Variable
变量`),name:"env",value:l,hint:h?n(`A later row replaces this variable.
后面的同名变量会覆盖此变量。`):void 0,onChange:b=>u({name:b})}),t(f,{label:m?n(`Name of the secret
机密名称`):n(`Value
值`),name:"env-value",value:c,onChange:b=>u({value:b})}),t(Ne,{label:n(`From a secret
取自机密`),checked:m,onChange:b=>u({secret:b,value:""})}),t("button",{class:"link",onClick:()=>a(qe(r,p)),children:n(`Remove
移除`)})]},d)}),t("p",{class:"wide",children:t("button",{class:"link",onClick:i,children:n(`Add an environment variable
添加环境变量`)})})]})}var hs=()=>ut.value?.as?.[0],yn=e=>({name:e,driver:"shell",user:hs()}),_o=({driver:e=""})=>["","shell","exec","podman"].includes(e);function Ji({task:{args:e=[]},change:o}){return t(y,{children:[e.map((r,s)=>t("div",{class:"wide row",children:[t(Ue,{label:n(`Argument {n}
命令行参数 {n}`,{n:s+1}),name:"arg",value:r,onChange:a=>o({args:e.with(s,a)})}),t("button",{class:"link",onClick:()=>o({args:qe(e,s)},!0),children:n(`Remove
移除`)})]},s)),t("p",{class:"wide",children:t("button",{class:"link",onClick:()=>o({args:[...e,""]}),children:n(`Add an argument
添加命令行参数`)})})]})}function Mi({task:e,change:o}){let{http:r,container:s}=e,a={name:"command",value:e.command,onChange:i=>o({command:i})};if(r){let i=Object.fromEntries(["POST","PUT","PATCH","DELETE","GET"].map(l=>[l,l]));return t(y,{children:[t(He,{label:n(`Method
请求方法`),name:"method",value:r.method??"",options:{"":n(`Default
默认`),...i},onChange:l=>o({http:{...r,method:l}})}),t(Ue,{label:"URL",name:"url",wide:!0,value:r.url,onChange:l=>o({http:{...r,url:l}})}),t(Ue,{label:n(`Request body
请求体`),name:"body",rows:2,value:r.body,onChange:l=>o({http:{...r,body:l}})})]})}return e.driver==="shell"?t(Ue,{...a,label:n(`Script
脚本`),rows:3}):_o(e)?t(y,{children:[s&&t(Ue,{label:n(`Image
镜像`),name:"image",wide:!0,value:s.image,onChange:i=>o({container:{...s,image:i}})}),t(Ue,{...a,label:n(`Program
程序`),wide:!0}),t(Ji,{task:e,change:o})]}):t("p",{class:"wide muted",children:n(`The settings of this type of task can only be edited as HCL.
此类任务的设置只能以 HCL 编辑。`)})}function Bi({task:e,change:o}){let{retry:r}=e,s=a=>o({retry:a?{...r,attempts:Math.trunc(Number(a))}:void 0});return t(y,{children:[t(mt,{label:n(`Timeout
超时`),name:"timeout",value:e.timeout,onChange:a=>o({timeout:a})}),t(Y,{label:n(`Attempts, including the first
尝试次数（含首次）`),name:"attempts",type:"number",value:r?.attempts?.toString(),onChange:s}),(r?.attempts??0)>1&&t(mt,{label:n(`Wait before the first retry
首次重试前等待`),name:"backoff",value:r?.backoff,onChange:a=>o({retry:{...r,backoff:a}})})]})}function zi({spec:e,change:o,at:r}){let[s,a]=v(e.tasks?.[r]?.name??""),i=m=>m!==""&&!e.tasks?.some((d,p)=>p!==r&&d.name===m),l=m=>{a(m),i(m)&&o(fn(e,r,m))},c=i(s)?void 0:n(`Each task needs its own name. This task is still named {name}.
任务名称不能为空或重复。此任务仍名为 {name}。`,{name:e.tasks?.[r]?.name??""});return t(Y,{label:n(`Task name
任务名称`),name:"task",value:s,hint:c,onChange:l})}function gs({spec:e,change:o,problemsOf:r}){let{tasks:s=[]}=e,a=()=>{let l=s.slice(-1).map(({name:c=""})=>c);o({tasks:[...s,{...yn(Co("task",s)),depends_on:l}]})},i={shell:n(`Shell script
Shell 脚本`),exec:n(`Program
程序`),http:n(`HTTP request
HTTP 请求`),podman:n(`Container
容器`)};return t(L,{title:n(`Tasks
任务`),actions:t("button",{onClick:a,children:n(`Add a task
添加任务`)}),children:s.map((l,c)=>{let m=(u,f)=>o({tasks:Ve(s,c,u)},f),d=s.length>1?()=>o(fn(e,c),!0):void 0,p=l.driver||"exec";return t($e,{title:`${n(`Task
任务`)} ${c+1}`,problems:r(`task ${c}`),onRemove:d,children:[t(zi,{spec:e,change:o,at:c}),t(He,{label:n(`Type
类型`),name:"driver",value:p,options:p in i?i:{},onChange:u=>m(ts(l,u,hs()))}),_o(l)&&t(Y,{label:n(`Run as user
运行用户`),name:"user",value:l.user,onChange:u=>m({user:u})}),t(Mi,{task:l,change:m},p),_o(l)&&t(fs,{task:l,change:m}),s.length>1&&t(Ct,{label:n(`Starts after
在这些任务之后启动`),children:s.map(({name:u=""},f)=>f!==c&&t(Ne,{label:u,checked:l.depends_on?.includes(u),onChange:h=>m({depends_on:Tt(l.depends_on,u,h)})},f))}),(_o(l)||l.http)&&t(Bi,{task:l,change:m})]},c)})})}var Wi=50,Vi=({tasks:e=[]})=>e.length<=Wi&&e.every(({shards:o})=>o?.range?.every(Number.isSafeInteger)??!0);function qi({spec:e,change:o,problemsOf:r,isNew:s}){let a={"":n(`Default: skip a scheduled run
默认：跳过计划的运行`),forbid:n(`Skip the new run
跳过新的运行`),queue:n(`Start the new run afterwards
等它结束后再运行`),replace:n(`Stop the earlier run
停止上次运行`),allow:n(`Run both
同时运行`)},i={rows:e.description?.includes(`
`)?1:void 0,value:e.description};return t(L,{title:n(`Job
作业`),children:t($e,{title:n(`Job
作业`),problems:r("job"),children:[t(Y,{label:n(`Name
名称`),name:"name",readOnly:!s,value:e.name,onChange:l=>o({name:l})}),t(Y,{label:n(`Namespace
命名空间`),name:"namespace",readOnly:!s,value:e.namespace,onChange:l=>o({namespace:l})}),t(Y,{...i,label:n(`Description
描述`),name:"description",wide:!0,onChange:l=>o({description:l})}),t(He,{label:n(`If a run is still active
上次运行尚未结束时`),name:"overlap",value:e.overlap??"",options:a,onChange:l=>o({overlap:l})}),t(mt,{label:n(`Timeout of a whole run
整次运行的超时`),name:"run-timeout",value:e.timeout,onChange:l=>o({timeout:l})})]})})}function Ui({job:e,original:o,reload:r}){let s=`form ${e}`,[a,i]=v(()=>Ht("sessionStorage",s)),[l,c]=v(0);ye(()=>Ee("sessionStorage",s,a),[s,a]);let{spec:m,base:d}=a??o,p=cs(ns(m,o.spec)),u=xo(e),[f]=u,h=f!==void 0&&(f.version>d||!!f.deleted_at),b=!m.name||(m.tasks?.some(os)??!0),g=p.current&&!b?p.error?.diagnostics??[]:[],w={spec:m,change:(ae,ee)=>{i((be=o)=>({...be,spec:{...be.spec,...ae}})),ee&&c(l+1)},problemsOf:ae=>g.filter(({line:ee})=>ee>0&&ss(p.text,ee)===ae)},R=()=>{Ee("sessionStorage",s,void 0),r()},B=()=>{Ee("sessionStorage",s,void 0),Ke(n(`Saved.
已保存。`)),se(Ce(S(p.plan?.jobs[0]?.job??{namespace:"",name:""})))},Q=h?n(`The job was changed or deleted after you opened it, so this form cannot be saved.
打开表单后，此作业已被修改或删除，因此无法保存。`):"";return t(y,{children:[t(To,{versions:u,form:!0}),h&&t(k,{tone:"bad",children:[Q," ",t("button",{class:"link",onClick:R,children:n(`Discard my changes and reload
放弃我的更改并重新加载`)})]}),t("div",{class:"columns uneven job-form",children:[t("div",{class:"stack",children:[t(qi,{...w,isNew:d===0}),t(us,{...w}),t(gs,{...w}),t(ls,{...w}),t(is,{...w})]},l),t(ms,{spec:m,reviewed:p,base:d,blocked:Q||(b?n(`Enter a name for the job, and the work of each task.
请填写作业名称和每个任务要执行的内容。`):""),onSaved:B,onDiscard:a&&R})]})]})}function Hi({job:e,reload:o}){let[r,s]=v({});return oe(()=>{if(!e){s({data:{base:0,spec:{namespace:Yt(),schedules:[bn()],tasks:[yn("main")]}}});return}an(e).then(({spec:a={},version:i})=>s({data:{spec:a,base:i}}),a=>s({error:H(a)}))},[e]),t(M,{of:r,children:a=>Vi(a.spec)?t(Ui,{job:e,original:a,reload:o}):t(k,{tone:"info",children:n(`This job is too large for the form. Edit it as HCL.
此作业太大，无法使用表单。请以 HCL 编辑。`)})})}function Gi(){let e=T("job"),[o,r]=v(0),s=t("a",{class:"button",href:N("/ui/apply",{job:e}),children:n(`Edit as HCL
以 HCL 编辑`)});return t(j,{title:e?n(`Edit {job}
编辑 {job}`,{job:Z(e)}):n(`New job
新建作业`),actions:s,children:lt.value?t(Hi,{job:e,reload:()=>r(o+1)},[lt.value,e,o].join()):t(de,{})})}var Qi=250;function St({dryRun:e}){let o=te(null),[r,s]=v(),[a,i]=v(!0);return oe(()=>{let l=o.current?.closest("form");if(!l)return;let[c,m]=[0,0],d=async()=>{let u=m,f=l.checkValidity()?await e(new FormData(l)).catch(h=>t(k,{tone:"warn",children:H(h).message})):n(`Fill in the required fields to see a preview.
填写必填项后显示预览。`);u===m&&(s(f),i(!1))},p=()=>{m++,i(!0),clearTimeout(c),c=setTimeout(()=>{d()},Qi)};return d(),l.addEventListener("input",p),()=>{clearTimeout(c),l.removeEventListener("input",p)}},[e]),t("div",{class:"preview",ref:o,"aria-live":"polite","aria-busy":a,children:[t("h3",{children:n(`Preview
预览`)}),r]})}var wn=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"],Po=10;function Ki({job:e}){let o=S(e),r=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return t("p",{children:[Z(o),": ",t(C,{at:e.first,job:o})," – ",t(C,{at:e.last,job:o})," ",r>0&&n(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:r})," ",co(e.note??"",o)]})}function vn(e){let o=s=>e.reduce((a,i)=>a+i[s],0),r=e.flatMap(s=>s.jobs);return t(y,{children:[t("p",{children:[t("strong",{children:n(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:o("queued")})})," ",o("left_out")>0&&n(`Times left out because they may have run already: {n}.
因可能已运行而略过的时间：{n} 个。`,{n:o("left_out")})]}),r.slice(0,Po).map((s,a)=>t(Ki,{job:s},a)),r.length>Po&&n(`and {n} more
另有 {n} 项`,{n:r.length-Po})]})}function kn({queued:e,jobs:o}){if(e===0)throw new ie(o[0]?.note??n(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`))}var ys=({zone:e})=>t(y,{children:[t("div",{class:"columns",children:[t(Zo,{name:"from",label:n(`From
从`),zone:e,required:!0}),t(Zo,{name:"to",label:n(`Until
至`),zone:e,hint:n(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(V,{name:"parallel",type:"number",min:1,placeholder:"1",label:n(`Concurrent runs
并发运行数`),hint:n(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),ws=(e,o)=>({from:Yo(e,"from",o),to:Yo(e,"to",o),parallel:U(e,"parallel")});function vs(e){let o=S(e),r=G(o),s=e.spec?.params??[],a=(l,c)=>{let m=U(l,"times"),d={...ws(l,r),again:m==="again",failed:m==="failed",dry_run:c};return $("POST",q(o,"/backfill",d),{params:gr(l,s)})},i=l=>a(l,!1).then(kn);return{verb:n(`Backfill
回填`),icon:"play",body:t(y,{children:[t("p",{children:n(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(ys,{zone:r}),t(pe,{name:"times",label:n(`Times to run
要运行的时间`),options:[["",n(`Times that have had no run
尚未运行的时间`)],["failed",n(`Times whose latest run failed
最近一次运行失败的时间`)],["again",n(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(hr,{params:s}),t(St,{dryRun:async l=>vn([await a(l,!0)])})]}),targets:e.schedules.length>0?[{name:Z(o),requires:ro(o),perform:i}]:[]}}var ks=e=>({verb:n(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:n(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),targets:[{name:Z(e),requires:ro(e),perform:()=>$("DELETE",q(e,"/backfill"))}]});function Ro(e,o,r){let s=e.namespace==="*",a=(i,l)=>{let c=De(i,"namespace")??e.namespace,m={...e,...ws(i,r),namespace:c,reason:U(i,"reason"),dry_run:l};return $("POST",N("/v1/heal",m))};return{verb:n(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(y,{children:[t("p",{children:n(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),s&&t(V,{name:"namespace",label:n(`Namespace
命名空间`),defaultValue:Zt("*"),hint:n(`* means all namespaces.
* 表示所有命名空间。`)}),t(ys,{zone:r}),t(pe,{name:"reason",label:n(`Reason
原因`),options:[["",n(`Any reason except calendar and restored
除日历排除和从备份恢复外的所有原因`)],...wn.map(i=>[i,_(i)])]}),t(St,{dryRun:async i=>vn([await a(i,!0)])})]}),targets:[{name:o,requires:{to:"operate",namespace:s?void 0:e.namespace},perform:i=>a(i,!1).then(kn)}]}}function bs({namespace:e,job:o,reason:r,scheduled_at:s,until:a},i){let l=Ot(F(a??s)+1);return $("POST",N("/v1/heal",{namespace:e,job:o,reason:r,from:s,to:l,dry_run:i}))}function Ao(e){let o=e.filter(s=>s.outcome==="skipped"&&(s.healed??0)<(s.count??1)),r=o.reduce((s,a)=>s+(a.count??1)-(a.healed??0),0);return{verb:n(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(y,{children:[t("p",{children:n(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),o.length>Po?t("p",{children:n(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:r})}):t(St,{dryRun:async()=>vn(await Promise.all(o.map(s=>bs(s,!0))))})]}),targets:o.map(s=>({name:`${Z(S(s))} ${Me(F(s.scheduled_at),G(S(s)))}`,requires:ro(S(s)),perform:()=>bs(s,!1).then(kn)}))}}function xs({id:e,job:o}){let{namespace:r,name:s}=Oe(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=le(a,{namespace:r},{on:["run","audit"],every:5e3}),l=i.rows?.some(m=>m.queued)||i.data?.next_page_token,c=o&&t(y,{children:[t(E,{action:vs(o)}),o.schedules.length>0&&t(E,{action:Ro({namespace:r,job:s},Z(e),G(e))}),l&&t(E,{action:ks(e)})]});return t(L,{title:n(`Runs for past times
为过去的时间运行`),actions:c,children:t(Se,{label:n(`Backfills
回填`),list:i,columns:[{title:n(`Due
计划时间`),width:ne,cell:m=>t(C,{at:m.time,job:e})},{title:n(`State
状态`),width:124,cell:m=>t(A,{state:m.queued?"queued":m.result??"started"})},{title:n(`Run
运行`),width:134,cell:m=>t(X,{id:m.run_id})},{title:n(`Trigger
触发方式`),width:100,show:"minor",cell:m=>_(m.trigger)},{title:n(`Details
详情`),cell:m=>t(J,{text:m.blocked??m.by,job:e})}],keyOf:m=>m.time??"",empty:n(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}var _s=Aa(Cs(),1);var Zi=/[\x00-\x08\x0a-\x1f]/g,Ss=e=>e.replace(Zi,o=>String.fromCharCode(9216+o.charCodeAt(0))),Yi=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function nt({text:e}){return e.includes("\x1B[")?t(y,{children:_s.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:o,fg:r,decorations:s},a)=>t("span",{"data-colour":Yi(r),class:s.includes("bold")?"bold":void 0,children:Ss(o)},a))}):t(y,{children:Ss(e)})}var el=e=>e.split(vr).map((o,r)=>r%2?t(X,{id:o},r):o),tl=/(?<=: )(rota .*?)(?=\. [A-Z]|\.?$)/s;function _t({why:e,job:o}){return t("div",{class:"explanation",children:[Ge.value==="zh"&&e.cause&&t("p",{children:_(e.cause.kind)}),e.lines.map((r,s)=>t("p",{lang:"en",children:r.startsWith("Last output: ")?t(nt,{text:r}):r.split(tl).map((a,i)=>i%2?t("code",{children:a},i):el(co(a,o)))},s))]})}var Lo=(e,o)=>`${e}@${o??""}`;function ol({fire:e}){let o=S(e),r={from:e.scheduled_at,to:Ot(F(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=x(q(o,"/times",r));return t(M,{of:s,children:({times:a,count:i})=>t(y,{children:[t(I,{label:n(`Due times
计划时间`),columns:[{title:n(`Due times
计划时间`),cell:l=>t(C,{at:l,job:o})}],rows:a,keyOf:String,empty:n(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:n(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function nl({job:e,at:o}){let r={on:["fire","run"],job:e},s=x(q(e,"/why",{at:o}),r),i=x(q(e,"/fires",{from:o,to:Ot(F(o)+1),per_page:10}),r).data?.items.find(l=>F(l.scheduled_at)===F(o));return t(y,{children:[t(me,{rows:[[n(`Job
作业`),t(ke,{id:e})],[n(`Due
计划时间`),t(C,{at:o,job:e})],[n(`Until
至`),i?.until&&t(C,{at:i.until,job:e})],[n(`Run
运行`),i?.run_id&&t(X,{id:i.run_id})],[n(`Healed by
补跑`),i?.healed_by&&t(X,{id:i.healed_by})]]}),t(M,{of:s,children:l=>t(_t,{why:l,job:e})}),i?.until&&t(ol,{fire:i}),t("div",{class:"actions",children:i&&t(E,{primary:!0,action:Ao([i])})})]})}function No(){let[e,o]=T("open").split("@");return!e||!o||!/^\d{4}-/.test(o)||!ir(o,0)?null:t(Qe,{title:n(`A due time of {job}
{job} 的一次计划`,{job:Z(e)}),wide:!0,onClose:()=>se(O({open:null})),children:t(nl,{job:e,at:o},T("open"))})}var Ps=26,rl=4,sl=["25","50","200"],$o=e=>`${e.due??""} ${e.run_id??""}`,Cn=(e,o,r)=>o.run_id&&o.cells?pt(o.run_id,{task:r}):O({open:Lo(e,o.due)});function Pt({started_at:e,ended_at:o,state:r}){return e&&(o??r==="running")?(F(o)||_e())-F(e):0}function al(e){let o=e.flatMap(r=>r.state==="succeeded"?Pt(r):[]).sort((r,s)=>r-s);return o[o.length>>1]??0}function Tn(e,o){let{due:r,state:s,reason:a,cause:i,count:l}=o;return[...[Me(F(r),G(e)),_(s||"undecided"),a&&_(a),l>1&&`×${l}`],Pt(o)>0&&he(Pt(o)),i&&kr(i,e)].filter(Boolean).join(" · ")}function Rs({state:e,to:o,label:r,stop:s}){let{tone:a,icon:i}=Je(e);return t("a",{class:`cell ${a}`,href:o,title:r,"aria-label":r,tabIndex:s?0:-1,"data-state":e,children:t(ce,{name:i})})}function il({id:e,grid:{tasks:o,columns:r}}){let s=r.toReversed(),a=te(null);ye(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=mo(a,o.length,Ps),c=Math.max(1,...s.map(Pt)),m=G(e),d=g=>g>0&&t("tr",{"aria-hidden":!0,style:{height:`${g*Ps}px`}}),u=(F(s.at(-1)?.due)-F(s[0]?.due))/s.length,[f,h]=u>5*36e5?[5,10]:u>15e3?[11,16]:[11,19],b=(g,w,R)=>{let B=g.state==="skipped",Q=B?en(g.state,g.reason):g.cells?.[w],ae=`${R}: ${B?Tn(e,g):`${Me(F(g.due),m)} · ${_(Q??"")}`}`;return t("td",{children:Q&&t(Rs,{state:Q,to:Cn(e,g,R),label:ae})},$o(g))};return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":n(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:c>1?he(c):n(`Duration
耗时`)}),s.map(g=>t("td",{title:Tn(e,g),children:t("span",{class:Je(g.state).tone,style:{height:`${Pt(g)/c*100}%`}})},$o(g)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:n(`Due
计划时间`)}),s.map((g,w)=>t("td",{children:w%rl===0&&t("span",{children:je(F(g.due),m).slice(f,h)})},w))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:n(`Outcome
结果`)}),s.map((g,w)=>t("th",{scope:"col",children:t(Rs,{state:en(g.state,g.reason),to:Cn(e,g),label:Tn(e,g),stop:w===s.length-1})},$o(g)))]})]}),t("tbody",{children:[d(i),o.slice(i,l).map((g,w)=>t("tr",{children:[t("th",{scope:"row",title:g,children:g}),s.map(R=>b(R,i+w,g))]},g)),d(o.length-l)]})]})})}var As={factor:1.5,by:1e3};function ll(e,o){let r=s=>{let a=Pt(s);return a?t("span",{class:"spaced",children:[t(Ae,{from:s.started_at,to:s.ended_at}),o>0&&a>o*As.factor&&a>o+As.by&&t("small",{class:"warn-text",children:n(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/o*10)/10})})]}):t(ge,{})};return[{title:n(`Due
计划时间`),width:ne,cell:s=>t("a",{href:Cn(e,s),children:t(C,{at:s.due,job:e})})},{title:n(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(so,{state:s.state,reason:s.reason}),s.count>1&&`×${D(s.count)}`]})},{title:n(`Duration
耗时`),width:170,cell:r},{title:n(`Cause
原因`),cell:s=>t(et,{of:s.state==="failed"||s.state==="cancelled"?{failure:s.cause}:s,job:e})}]}function Ls({id:e}){let o=Math.min(we("runs")||50,1e3),r={on:["run","fire","job"],job:e},s=x(q(e,"/grid",{runs:o}),r),a=x(q(e,"/why"),{...r,every:5e3}).data,i=al(s.data?.columns??[]),l=t(y,{children:[i>0&&t("span",{class:"muted",children:n(`Usually takes {duration}
通常耗时 {duration}`,{duration:he(i)})}),t(Le,{label:n(`Due times
计划时间`),value:String(o),options:sl.map(c=>[c,c]),onChange:c=>se(O({runs:c}))})]});return t(y,{children:[t(L,{title:n(`Recent due times
最近的计划时间`),actions:l,children:t(M,{of:s,children:c=>c.columns.length===0?t(W,{children:n(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(il,{id:e,grid:c})})}),!!s.data?.columns.length&&t(I,{label:n(`Due times
计划时间`),columns:ll(e,i),rows:s.data.columns,keyOf:$o,empty:""}),a&&t(L,{title:n(`Current status
当前情况`),children:t(_t,{why:a,job:e})}),t(No,{})]})}var It={width:176,height:44},Eo={x:56,y:14},Oo=16,cl=2e4;function Sn(e){let o=new Map(e.map(({name:r},s)=>[r,s]));return e.map(({depends_on:r=[]})=>[...new Set(r)].flatMap(s=>o.get(s)??[]))}function _n(e){let o=e.map(()=>0),r=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(c=>s[c]?.push(l)));let a=r.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])o[l]=Math.max(o[l]??0,(o[i]??0)+1),(r[l]=(r[l]??0)-1)===0&&a.push(l);return o}function ml(e){for(let r of e)r.y=r.sources.reduce((s,a)=>s+a.y,0)/(r.sources.length||1);e.sort((r,s)=>r.y-s.y);let o=[];e.forEach((r,s)=>{let a={first:s,count:1,top:r.y-r.height/2,height:r.height};for(let i;(i=o.at(-1))&&i.top+i.height>a.top;o.pop()){let l=i.count+a.count,c=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:c,height:i.height+a.height}}o.push(a)});for(let r of o){let s=r.top;for(let a of e.slice(r.first,r.first+r.count))a.y=s+a.height/2,s+=a.height}}function Pn(e,o=[]){let r=Sn(e),s=_n(r),a=[],i=[];s.forEach((b,g)=>i[b]=Math.max(i[b]??It.width,o[g]??0));let l=[Oo];for(let b of i)l.push((l.at(-1)??0)+b+Eo.x);let c=(b,g,w)=>{let R={x:l[b]??0,y:0,width:i[b]??0,height:g,sources:w};return(a[b]??=[]).push(R),R},m=s.map(b=>c(b,It.height+Eo.y,[])),d=0,p=r.flatMap((b,g)=>b.map(w=>{let[R=0,B=0]=[s[w],s[g]],Q=[],ae=m.slice(w,w+1);if(d+B-R<=cl)for(let ee=R+1;ee<B;ee++,d++)Q.push(...ae=[c(ee,Eo.y,ae)]);return m[g]?.sources.push(...ae),{from:w,to:g,through:Q}}));a.forEach(ml);let u=a.flat(),f=u.reduce((b,g)=>Math.min(b,g.y-g.height/2),0)-Oo;for(let b of u)b.y-=f;let h=u.reduce((b,g)=>Math.max(b,g.y+g.height/2),0)+Oo;return{places:m,edges:p,width:(l.at(-1)??0)-Eo.x+Oo,height:h}}var $s=300,Ns=100,Rn=e=>e.replace(/\d+/g,"*");function Es(e){let o=Sn(e),r=_n(o),s=Math.ceil((r.reduce((c,m)=>Math.max(c,m),0)+1)/Ns),a=e.map(({name:c},m)=>`${r[m]??0} ${Rn(c)}`),i=new Set(a).size<=Ns?a:r.map(c=>String(Math.floor(c/s))),l=new Map;return i.forEach((c,m)=>{let d=l.get(c)??{members:[],stems:new Set,before:new Set};l.set(c,d),d.members.push(m),d.stems.add(Rn(e[m]?.name??""));for(let p of o[m]??[])i[p]!==c&&d.before.add(i[p]??"")}),[...l].map(([c,{members:m,stems:d,before:p}])=>{let u=e[m[0]??0]?.name??"",f=m.length===1?u:d.size===1?Rn(u):`${u}, …`;return{name:c,label:f,members:m,depends_on:[...p]}})}var Ln=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped"];function dl(e){let o=Ln.find(r=>e.some(s=>s.state===r));return o?{state:o,detail:`${D(e.filter(r=>r.state===o).length)} / ${D(e.length)}`}:{detail:n(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var pl=48;function ul(e){let o=document.createElement("canvas").getContext("2d");if(!o)return[];let{fontSize:r,fontFamily:s}=getComputedStyle(document.body);return o.font=`600 ${r} ${s}`,e.map(a=>Math.ceil(o.measureText(a).width)+pl)}function fl(e,o,r){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...o,r]){let c=(s+l.x)/2;i+=`C${c} ${a} ${c} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===r?"m-6 -4l6 4l-6 4":`H${s}`}return i}var Rt=400,An=600;function hl({layout:e,boxAt:o}){let r=te(null),s=Cr(r),[a,i]=v(0),[l,c]=v(0);ye(()=>{let h=r.current;h?.scrollTo(0,(e.places[0]?.y??0)-h.clientHeight/2)},[e]);let m={x:a-Rt,y:l-Rt,width:s.width+3*Rt,height:s.height+3*Rt},d=(h,b)=>b.x+b.width>=m.x&&h.x<=m.x+m.width&&Math.max(h.y,b.y)>=m.y&&Math.min(h.y,b.y)<=m.y+m.height,[p,u]=[[],[]];for(let{from:h,to:b,through:g}of e.edges){let[w,R]=[e.places[h],e.places[b]];if(!w||!R||!d(w,R))continue;let B=d(w,w)&&d(R,R)?p:u;B.length<An&&(B===p||B.length<An/10||e.edges.length<An)&&B.push(fl(w,g,R))}let f=({currentTarget:h})=>{i(h.scrollLeft-h.scrollLeft%Rt),c(h.scrollTop-h.scrollTop%Rt)};return t("div",{class:"graph",ref:r,tabIndex:0,role:"group","aria-label":n(`Graph
依赖图`),onScroll:f,children:t("div",{style:{width:`${e.width}px`,height:`${e.height}px`},children:[t("svg",{"aria-hidden":!0,width:m.width,height:m.height,viewBox:`${m.x} ${m.y} ${m.width} ${m.height}`,style:{left:`${m.x}px`,top:`${m.y}px`},children:t("path",{d:[...p,...u].join("")})}),e.places.map((h,b)=>{if(!d(h,h))return null;let{name:g,state:w,detail:R,note:B,to:Q,group:ae}=o(b),{tone:ee,icon:be}=Je(w??""),Lt={left:`${h.x}px`,top:`${h.y-It.height/2}px`,width:`${h.width}px`,height:`${It.height}px`};return t("a",{href:Q,class:`vertex ${ee} ${ae?"group":""}`,style:Lt,title:B?`${g}: ${B}`:g,"data-state":w,children:[t(ce,{name:be}),t("strong",{children:g}),t("small",{children:[w&&_(w),R].filter(Boolean).join(" · ")})]},b)})]})})}function Os({tasks:e,linkOf:o}){return t(I,{label:n(`Tasks
任务`),tall:!0,columns:[{title:n(`Task
任务`),cell:r=>t("a",{href:o(r),children:r.name})},{title:n(`State
状态`),width:160,cell:({state:r})=>r&&t(A,{state:r})},{title:n(`Depends on
依赖`),cell:({depends_on:r=[]})=>r.slice(0,20).join(", ")+(r.length>20?", …":"")}],rows:e,keyOf:({name:r})=>r,empty:""})}function Fo({tasks:e,shape:o,linkOf:r}){let s=e.length>$s,a=T("graph")==="table"?"table":s&&T("graph")!=="all"?"groups":"all",{groups:i,layout:l}=rt(()=>{let u=a==="groups"?Es(e):void 0;return a==="table"?{groups:u,layout:Pn([])}:{groups:u,layout:Pn(u??e,ul(u?.map(({label:f})=>f)??e.map(({name:f})=>f)))}},[o,a]),c=u=>u.members.flatMap(f=>e[f]??[]),m=u=>{let f=i?.[u];if(f&&f.members.length>1)return{name:f.label,...dl(c(f)),to:O({group:f.name}),group:!0};let h=e[f?.members[0]??u]??{name:""};return{...h,to:r(h),group:!1}},d=i?.find(({name:u})=>u===T("group")),p=[...s?[["groups",n(`Groups
分组`)]]:[],["all",n(`All tasks
全部任务`)],["table",n(`Table
表格`)]];return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t("span",{class:"muted",children:n(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}),t(Le,{label:n(`Graph
依赖图`),value:a,options:p,onChange:u=>se(O({graph:u,group:null}))})]}),a==="table"?t(Os,{tasks:e,linkOf:r}):t(hl,{layout:l,boxAt:m}),d&&t(Os,{tasks:c(d).sort((u,f)=>Ln.indexOf(u.state??"")-Ln.indexOf(f.state??"")),linkOf:r},d.name)]})}function gl({items:e,state:o,running:r,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:o==="running"?s:void 0;if(!(r>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function Nn(e){let{name:o,depends_on:r,state:s,reason:a,shards:i,done:l,started_at:c,ended_at:m}=e,d=gl(e);if(d)return{name:o,depends_on:r,state:"waiting",detail:_(d),note:e.items?.find(u=>u.wait)?.waiting};if(s==="skipped")return{name:o,depends_on:r,state:s,detail:a,note:a};let p=c&&m?he(F(m)-F(c)):void 0;return{name:o,depends_on:r,state:s,detail:i>1?`${D(l)} / ${D(i)}`:p}}function Fs({id:e,job:o}){let{namespace:r,name:s}=Oe(e),a=N("/v1/runs",{namespace:r,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=x(o?a:null,{on:["run"],job:e}).data?.items??[],l=T("run")||i[0]?.id,c=x(l?fe(l,"",{brief:!0}):null,b=>({on:["run"],run:l,every:b?.state==="running"?700:void 0})),m=c.data,d=m?.tasks?.map(Nn),p=new Map(d?.map(b=>[b.name,b])),u=T("run")&&m?m.version:o?.version,f=u===m?.version?d:o?.spec?.tasks.map(({name:b,depends_on:g,driver:w})=>({...p.get(b)??{name:b,detail:w},depends_on:g}));if(!f)return t(W,{children:n(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let h=i.length>0&&t(y,{children:[m&&m.version!==o?.version&&t("span",{class:"muted",children:n(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(m.version)})}),t(X,{id:m?.id}),t("select",{"aria-label":n(`Run
运行`),value:T("run"),onChange:b=>se(O({run:b.currentTarget.value})),children:[t("option",{value:"",children:n(`Latest run
最近一次运行`)}),i.map(b=>t("option",{value:b.id,children:[Me(F(b.scheduled_at??b.created_at),G(e))," · ",_(b.state)]},b.id))]})]});return t(L,{title:n(`Tasks
任务`),actions:h,children:[t(re,{of:c}),t(Fo,{tasks:f,shape:`${u??0} ${f.length}`,linkOf:b=>m&&p.has(b.name)?pt(m.id,{task:b.name}):Ce(e,"source")})]})}function bl({id:e,block:o}){let r={expr:o.cron,tz:o.timezone},[s,a]=e.split("/"),i=N("/v1/cron",{...r,namespace:s,job:a,n:1,lang:Ge.value}),l=x(o.cron?i:null).data?.words,c=p=>p&&t(C,{at:p,job:e}),m=o.blackout?.map(({cron:p,duration:u,from:f,to:h},b)=>t("div",{children:p?n(`{cron} for {duration}
{cron}，持续{duration}`,{cron:p,duration:Be(u)}):[c(f)," – ",c(h)]},b)),d=o.cron&&t(y,{children:[l," ",t("a",{class:"mono",href:N("/ui/cron",r),children:o.cron})]});return t(me,{rows:[[n(`Cron
Cron`),d],[n(`Every
间隔`),Be(o.every)],[n(`First time
首次时间`),o.from],[n(`Only on
仅限日期`),o.only_on&&[o.only_on,o.otherwise&&`otherwise = ${o.otherwise}`].filter(Boolean).join(", ")],[n(`Specific times
单次时间`),o.at?.length],[n(`Time zone
时区`),o.timezone??"UTC"],[n(`Jitter
随机延迟`),Be(o.jitter)],[n(`Overlap
重叠策略`),o.overlap&&_(o.overlap)],[n(`Start deadline
启动期限`),Be(o.start_deadline)],[n(`From
从`),c(o.not_before)],[n(`Until
至`),c(o.not_after)],[n(`Blackouts
禁止时段`),m]]})}function yl({id:e,shift:o}){let{kind:r,from:s,to:a,affected:i,times:l,timezone:c}=o,m={from:s,to:a,zone:Ko(c),date:at(je(Date.parse(o.at),c).slice(0,10),{month:"long",day:"numeric"})},d=r==="gap"?l.length>0?n(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):n(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):n(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`);return t("li",{"data-shift":r,children:[t(A,{state:i?"late":"none",children:_(r)}),t("div",{children:[r==="gap"?n(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,m):n(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,m)," ",i?d:n(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(p=>t(C,{at:p,job:e},p))})]})]})}function Ds(e){let o=a=>e.reduce((i,l)=>i+(l[a]??0),0),[r,s]=[o("excluded"),o("blackout")-o("excluded")];return[n(`due {n} time|due {n} times
计划 {n} 次`,{n:o("count")}),s>0?n(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",r>0?n(`{n} excluded by the calendar
{n} 次被日历排除`,{n:r}):""].filter(Boolean)}var Is=e=>[at(e.date,{dateStyle:"full"}),...Ds([e])].join(" · "),js={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function wl({calendar:{days:e,changes:o},chosen:r,today:s}){let a=Math.max(...e.map(d=>d.count)),i=Array.from({length:12},(d,p)=>e.filter(({date:u})=>Number(u.slice(5,7))===p+1)),l=Array.from({length:7},(d,p)=>at(`2024-01-0${p+1}`,{weekday:"narrow"})),c=d=>{let p=r&&d.key in js?e[e.indexOf(r)+(js[d.key]??0)]:void 0;p&&(d.preventDefault(),Fe({day:p.date}),d.currentTarget.querySelector(`[value="${p.date}"]`)?.focus())},m=(d,p)=>{let u=o.find(({date:b})=>b===d.date),f=[d.count-d.blackout>a/2?"due most":d.count>d.blackout&&"due",d.blackout>0&&"hatched",u&&"shift"],h=Is(d)+(u?` · ${_(u.kind)}`:"");return t("button",{value:d.date,class:f.filter(Boolean).join(" "),style:p===0?{gridColumnStart:new Date(d.date).getUTCDay()||7}:void 0,title:h,"aria-label":h,"aria-pressed":d===r,"aria-current":d.date===s?"date":void 0,tabIndex:d===r?0:-1,onClick:()=>Fe({day:d.date}),children:p+1},d.date)};return t("div",{class:"year",onKeyDown:c,children:i.map((d,p)=>t("div",{class:"month",children:[t("h3",{children:d[0]&&at(d[0].date,{month:"long"})}),l.map((u,f)=>t("small",{"aria-hidden":!0,children:u},f)),d.map(m)]},p))})}function vl({id:e,day:o}){let r=o.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:Is(o)}),t("span",{class:"spaced",children:[r.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(C,{at:s,job:e})," ",a&&_(i?"calendar":"blackout")]},s)),o.count>r.length&&n(`and {n} more
另有 {n} 项`,{n:o.count-r.length})]})]})}function kl({id:e}){let o=je(Kt.value,G(e)).slice(0,10),r=we("year")||Number(o.slice(0,4)),s=lr.value==="job"?null:G(),a=x(q(e,"/calendar",{year:r,tz:s}),{on:["job"],job:e,every:36e5}),i=(d,p)=>t("a",{class:"button icon-button",href:O({year:r+d,day:null}),"aria-label":p,title:p,children:t(ce,{name:d<0?"left":"right"})}),l=a.data?.days??[],c=l.find(({date:d})=>d===T("day"))??l.find(({date:d})=>d===o)??l[0],m=t(y,{children:[t("span",{class:"muted",children:[Ds(l).join(" · ")," · ",n(`dates in {zone}
按 {zone} 日期`,{zone:Ko(a.data?.timezone??"")})]}),i(-1,n(`Previous year
上一年`)),i(1,n(`Next year
下一年`))]});return t(L,{title:r,actions:m,children:t(M,{of:a,children:d=>t(y,{children:[c&&t(vl,{id:e,day:c}),t(wl,{calendar:d,chosen:c,today:o}),t("ul",{class:"legend card-foot","aria-label":n(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",_("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(p=>p.excluded)?n(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):_("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",n(`clock change
时钟调整`)]}),t("li",{children:n(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:d.changes.map(p=>t(yl,{id:e,shift:p},`${p.at} ${p.timezone}`))}),d.notes?.map(p=>t(k,{tone:"info",children:p},p))]})})})}function Js({id:e,job:o}){let r=o?.spec?.schedules??[];return o?r.length===0?t(W,{children:n(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(y,{children:[r.map((s,a)=>t("div",{class:"card padded",children:t(bl,{id:e,block:s})},a)),t(kl,{id:e})]}):t(W,{children:n(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}function Ms({id:e}){let o=T("form")==="json"?"json":"hcl",r=x(q(e,"/source",{version:we("version")||null,form:o}),{on:["job"],job:e}),s=r.data,a=[["hcl",n(`As applied
应用时的原文`)],["json",n(`What runs
实际生效`)]];return t(L,{title:s?[n(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):n(`Source
源码`),actions:t(Le,{label:n(`Source
源码`),value:o,options:a,onChange:i=>se(O({form:i}))}),class:"source",children:t(M,{of:r,children:({text:i,verified:l})=>t(y,{children:[!l&&t(k,{tone:"info",children:n(`This block uses variables, so it cannot be checked against what runs.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(go,{label:n(`Source
源码`),text:i})]})})})}function Bs(e){let o=[],[r,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),c=i.slice(1).replace(/\r$/,"");if(l)a>=0&&o.push({changed:!1}),[r,s,a]=[Number(l[1]),Number(l[2]),o.length];else{if(a<0)continue;i.startsWith("-")?o.push({left:{line:r++,text:c},changed:!0}):i.startsWith("+")?(o[a++]??={changed:!0}).right={line:s++,text:c}:i.startsWith(" ")&&(a=o.push({left:{line:r++,text:c},right:{line:s++,text:c},changed:!1}))}}return o}var $n=2e3;function zs({side:e,change:o}){return t(y,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?o:"absent",children:e?.text})]})}function xl({diff:e}){let o=Bs(e.unified);if(o.length+e.changes.length===0)return t(W,{children:n(`These versions are equal.
两个版本相同。`)});let r=({version:s})=>t(y,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:n(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(y,{children:[t("table",{class:"diff","aria-label":n(`Source
源码`),children:[t("thead",{children:t("tr",{children:[r(e.from),r(e.to)]})}),t("tbody",{children:o.slice(0,$n).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t(zs,{side:s,change:i?"removed":""}),t(zs,{side:a,change:i?"added":""})]},l))})]}),o.length>$n&&t(W,{children:n(`and {n} more
另有 {n} 项`,{n:o.length-$n})}),!e.verified&&t(k,{tone:"info",children:n(`A block uses variables, so it cannot be checked against what runs. The attributes below are what runs.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(no,{changes:e.changes})]})}function Tl({id:e,version:o,current:r}){let s=q(e,"/diff",{from:r,to:o}),a=x(s);return a.data&&a.of===s?t(E,{action:yr(e,o,a.data.changes)}):null}function Cl({id:e,versions:o,deleted:r}){let[s=0]=o,a=we("to")||s,i=we("from")||(o.find(d=>d<a)??a),l=x(q(e,"/diff",{from:i,to:a})),c=(d,p,u)=>t("select",{name:d,"aria-label":p,value:u,onChange:f=>se(O({from:i,to:a,[d]:f.currentTarget.value})),children:o.map(f=>t("option",{value:f,children:n(`Version {version}
版本 {version}`,{version:String(f)})},f))}),m=t(y,{children:[c("from",n(`From
从`),i),"→",c("to",n(`To
到`),a),[...new Set([i,a])].filter(d=>r||d!==s).map(d=>t(Tl,{id:e,version:d,current:s},d))]});return t(L,{title:n(`Changes
变更`),actions:m,children:o.length===1?t(W,{children:n(`There is one version so far.
目前只有一个版本。`)}):t(M,{of:l,children:d=>t(xl,{diff:d})})})}function Sl({summary:e,rollback_of:o}){return[o&&n(`rollback to version {version}
回滚到版本 {version}`,{version:String(o)}),e].filter(Boolean).join(": ")}var _l=e=>[{title:n(`Version
版本`),width:160,cell:({version:o,deleted_at:r,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:O({to:o,from:null}),children:n(`Version {version}
版本 {version}`,{version:String(o)})}),r&&t("span",{title:s,children:t(A,{state:"deleted"})})]})},{title:n(`Applied
应用时间`),width:ne,cell:o=>t(C,{at:o.created_at,job:e})},{title:n(`By
操作者`),cell:({by:o})=>o&&t(mn,{of:o})},{title:n(`What changed
变更内容`),cell:o=>t(J,{text:Sl(o),job:e})},{title:n(`File
文件`),show:"minor",width:170,cell:({version:o,file:r})=>t("a",{href:Ce(e,"source",{version:o}),title:r,children:r??n(`Source
源码`)})},{title:n(`Commit
提交`),show:"minor",width:160,cell:({commit:o})=>o&&t(J,{text:cn(o)})}];function Ws({id:e,job:o}){let r=x(q(e,"/versions"),{on:["job"],job:e});return t(M,{of:r,children:({items:s})=>t(y,{children:[t(I,{label:n(`Versions
版本`),columns:_l(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(we("to")||s[0]?.version),empty:""}),t(Cl,{id:e,versions:s.map(({version:a})=>a),deleted:!o})]})})}z(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Schedule","计划"],["Source","源码"],["Versions","版本"]);var Vs=[{name:"history",title:"History",View:Ls},{name:"graph",title:"Graph",View:Fs},{name:"schedule",title:"Schedule",View:Js},{name:"backfills",title:"Backfills",View:xs},{name:"versions",title:"Versions",View:Ws},{name:"source",title:"Source",View:Ms}];function Pl({id:e,job:o}){let r=i=>i&&t("span",{class:"spaced",children:i.map(l=>t(lo,{id:`${o.namespace}/${l}`},l))}),s=!o.paused&&!o.shadow&&o.next&&t(y,{children:[t(C,{at:o.next,job:e})," · ",t(gt,{at:o.next,job:e})]}),a=o.paused&&t(y,{children:[t(C,{at:o.paused_at,job:e})," ",o.paused_by]});return t(me,{rows:[[n(`Schedule
计划`),(o.schedules.length>0||!(o.after??o.triggers))&&t(Tr,{job:o})],[n(`Triggers
触发器`),o.triggers?.map(xr).join(" · ")],[n(`Next
下次触发`),s],[n(`Delayed run
延迟运行`),o.next_delayed&&t("a",{href:pt(o.next_delayed.id),children:t(C,{at:o.next_delayed.not_before,job:e})})],[n(`Paused
暂停于`),a],[n(`Shadow mode
影子模式`),o.shadow&&n(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[n(`Last success
上次成功`),t(C,{at:o.stats?.last_success_at,job:e})],[n(`Version
版本`),o.version],[Al(o.after_when),r(o.after)],[n(`Followed by
下游作业`),r(o.followed_by)],[n(`Labels
标签`),o.labels&&t(ft,{of:o.labels,to:i=>N("/ui/jobs",{label:i})})]]})}function Rl({id:e,tab:o}){let r=x(q(e),{on:["job","run","fire"],job:e}),s=x(r.error?.status===404?q(e,"/versions"):null).data,a=Vs.find(({name:u})=>u===o);if(!a)return t(cr,{});let i=r.data,l=i?[i]:[],{namespace:c,name:m}=Oe(e),d=i&&t(y,{children:[t(E,{primary:!0,action:br(l),shortcut:"r"}),t(E,{action:i.paused?pr(l):dr(l)}),t(E,{action:ur(l)}),t("a",{class:"button",href:N("/ui/edit",{job:e}),children:[t(ce,{name:"edit"}),n(`Edit
编辑`)]}),t(E,{action:fr(l)})]}),p=i?t(_r,{job:i}):s&&t(A,{state:"deleted"});return t(j,{title:`${Z(e)} · ${n(a.title)}`,heading:t(bt,{id:e}),aside:p,actions:d,zone:G(e),children:[!s&&t(re,{of:r}),s&&t(k,{tone:"warn",children:[n(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",t("a",{href:Ce(e,"versions"),children:n(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t(Pl,{id:e,job:i}),i??s?t(y,{children:[t("nav",{class:"tabs","aria-label":n(`Views of the job
作业视图`),children:[Vs.map(u=>t("a",{href:Ce(e,u.name),"aria-current":u===a?"page":void 0,children:n(u.title)},u.name)),t("a",{class:"away",href:N("/ui/timeline",{ns:c,job:m}),children:n(`Timeline
时间线`)}),t("a",{href:Yn(e),children:n(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!r.error&&t(de,{})]})}function Al(e){return e==="any"?n(`Runs after any of
上游作业（任一）`):e==="same_day"?n(`Runs for each day after
上游作业（同一天）`):n(`Runs after
上游作业`)}function Ll(e){let o=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(o)?`"${o.replaceAll('"','""')}"`:o}function qs(e){return`\uFEFF${e.map(o=>`${o.map(Ll).join()}\r
`).join("")}`}var Nl=1e5,Us=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id"],$l=e=>[...Us.map(o=>({count:1,...e})[o]),(e.failure??e.cause)?.text];async function El(e){let o=[],r;do{let a=await or(N("/v1/fires",{...e,per_page:1e4,page_token:r}));o.push(...a.items.map($l)),r=a.next_page_token}while(r&&o.length<Nl);let s=document.createElement("a");s.href=URL.createObjectURL(new Blob([qs([[...Us,"cause"],...o])],{type:"text/csv"})),s.download=r?`ledger-newest-${o.length}.csv`:"ledger.csv",s.click(),URL.revokeObjectURL(s.href),r&&Ke(n(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:o.length}))}function Hs({filter:e}){let[o,r]=v(!1);return t("button",{onClick:()=>{o||(r(!0),El(e).catch(a=>Ke(H(a).message)).finally(()=>r(!1)))},"aria-disabled":o,children:[t(ce,{name:"download"}),o?n(`Loading…
加载中…`):"CSV"]})}var jo=e=>Lo(S(e),e.scheduled_at);function Ol({outcome:e,result:o,scheduled_at:r,started_at:s}){return!e&&F(r)>_e()?"committed":o??(e==="ran"&&s?"running":e)}function Fl({fire:e}){return t("span",{class:"spaced",children:[t(so,{state:Ol(e),reason:e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:O({open:jo(e)}),children:["×",D(e.count)]}),!!e.healed&&t(A,{state:"healed"})]})}var jl=()=>[{title:n(`Due
计划时间`),width:ne,cell:e=>t("a",{href:O({open:jo(e)}),children:t(C,{at:e.scheduled_at,job:S(e)})})},{title:n(`Job
作业`),share:20,cell:e=>t(ke,{id:S(e)})},{title:n(`Outcome
结果`),width:250,cell:e=>t(Fl,{fire:e})},{title:n(`Cause
原因`),cell:e=>t(et,{of:e,job:S(e)})},{title:n(`Duration
耗时`),width:90,show:"wide",cell:e=>t(Ae,{from:e.started_at,to:e.ended_at})},{title:n(`Run
运行`),width:134,show:"minor",cell:e=>t(X,{id:e.run_id??e.healed_by})}],Dl=["succeeded","failed","skipped","cancelled","ran","undecided"],Il=[...wn,"lost"];function Jl(){let{job:e,q:o,label:r}=Ze();return[T("ns").trim(),e,o&&`*${o}*`,...r].filter(Boolean).join(" ")||n(`All jobs
所有作业`)}function Ml(){let e={...Ze(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,T(a)]))},o=le("/v1/fires",e,{on:["fire","run"]}),r=it(o,jo),s=t(y,{children:[t(st,{selection:r,actions:[Ao(r.rows)]}),r.rows.length===0&&t(E,{action:Ro(Ze(),Jl(),G())}),t(Hs,{filter:e})]});return t(j,{title:n(`Ledger
台账`),fill:!0,actions:s,children:[t(ve,{children:[t(ao,{}),t(Re,{name:"outcome",label:n(`Outcome
结果`),all:n(`Any outcome
所有结果`),words:Dl}),t(Re,{name:"reason",label:n(`Reason
原因`),all:n(`Any reason
所有原因`),words:Il}),t(io,{})]}),t(re,{of:o}),t(I,{main:!0,label:n(`Ledger
台账`),columns:jl(),rows:o.rows,outdated:o.outdated,keyOf:jo,onRange:o.onRange,selection:r,empty:!o.error&&n(`No due time matches the filter.
没有符合条件的记录。`)}),t(wt,{list:o}),t(No,{})]})}var En=["draining","maintenance","standby"],Gs=(e,o)=>e.map(({name:r})=>({name:r,requires:{to:"administer"},perform:s=>$("PUT",Et(r,"/status"),o(s))})),Jt=(e,o=1/0)=>({verb:n(`Drain
排空`),icon:"pause",dangerous:!0,body:t(y,{children:[t("p",{children:n(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(r=>r.status==="ready"&&!r.no_jobs).length>=o&&t(k,{tone:"warn",children:n(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),t(V,{name:"deadline",label:n(`Deadline
截止期限`),placeholder:"30m",hint:n(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Xe,{name:"force",label:n(`Stop running tasks immediately
立即终止运行中的任务`)}),t(pe,{name:"status",label:n(`Node status
显示状态`),options:En.map(r=>[r,_(r)])})]}),targets:Gs(e.filter(r=>r.status!=="left"),r=>({status:En.find(s=>s===U(r,"status")),deadline:De(r,"deadline"),force:r.has("force")}))}),Mt=e=>({verb:n(`Return to service
重新启用`),icon:"play",body:t("p",{children:n(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:Gs(e.filter(o=>[...En,"faulty"].includes(o.set_status)),()=>({status:"ready"}))});z(["manual","手动"]);function On({run:e}){return e.delayed_until?t(A,{state:"delayed"}):t(A,{state:e.state==="pending"&&F(e.scheduled_at)>_e()?"committed":e.state})}var Fn=()=>[{title:n(`Run
运行`),width:134,cell:e=>t(X,{id:e.id})},{title:n(`Job
作业`),share:20,cell:e=>t(ke,{id:S(e)})},{title:n(`State
状态`),width:124,cell:e=>t(On,{run:e})},{title:n(`Due
计划时间`),width:ne,cell:e=>t(C,{at:e.for??e.scheduled_at??(e.trigger==="delayed"?e.not_before:e.created_at),job:S(e)})},{title:n(`Duration
耗时`),width:90,show:"minor",cell:e=>t(Ae,{from:e.started_at,to:e.ended_at})},{title:n(`Trigger
触发方式`),width:100,show:"wide",cell:e=>_(e.trigger)},{title:n(`Nodes
节点`),width:140,show:"wide",cell:e=>t(Ye,{names:e.nodes})},{title:n(`Cause
原因`),show:"minor",cell:e=>t(et,{of:e,job:S(e)})}];function Bl(){let e={...Ze(),...Object.fromEntries(["state","trigger","node","from","to"].map(s=>[s,T(s)]))},o=le("/v1/runs",e,{on:["run"]}),r=it(o,s=>s.id);return t(j,{title:n(`Runs
运行`),fill:!0,actions:t(st,{selection:r,actions:[uo(r.rows),fo(r.rows)]}),children:[t(ve,{children:[t(ao,{}),t(wr,{name:"node",label:n(`Node
节点`)}),t(Re,{name:"state",label:n(`State
状态`),all:n(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(Re,{name:"trigger",label:n(`Trigger
触发方式`),all:n(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","heal","backfill"]}),t(io,{})]}),t(re,{of:o}),t(I,{main:!0,label:n(`Runs
运行`),columns:Fn(),rows:o.rows,outdated:o.outdated,keyOf:s=>s.id,onRange:o.onRange,selection:r,empty:!o.error&&n(`No run matches the filter.
没有符合条件的运行。`)}),t(wt,{list:o})]})}var zl=e=>[2,10,50].filter(o=>e>=o).length;function Qs(){let e=x("/v1/nodes/rtt",{on:["node"],every:1e4});return t(L,{title:n(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(M,{of:e,children:({nodes:o,rtt_ms:r,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":n(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),o.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:o.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),r[i]?.map((l,c)=>t("td",{class:"ticking","data-shade":l===null||i===c?void 0:zl(l),children:i===c?"":l?.toFixed(l<10?1:0)??"?"},c))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}var Ks=["region","label","version"],Zs=e=>({region:n(`Region
区域`),label:n(`Label
标签`),version:n(`Version
版本`)})[e];function Wl({by:e,name:o}){return o?e==="version"?t("span",{title:o,children:o}):t("a",{class:"name",href:Ft({region:null,label:null,[e]:o}),title:o,children:o}):t(ge,{})}function Xs({by:e,name:o,states:r,n:s}){if(s===0)return t(y,{children:"0"});let a=t(A,{state:r.at(-1)??"",children:D(s)});return e==="version"||!o?a:t("a",{href:Ft({q:null,region:null,label:null,[e]:o,state:r.join()}),children:a})}var Vl=e=>[{title:Zs(e),cell:({name:o})=>t(Wl,{by:e,name:o})},{title:n(`Ready
就绪`),width:130,cell:({ready:o,nodes:r})=>`${D(o)} / ${D(r)}`},{title:n(`Unreachable
失联`),width:120,cell:({name:o,unreachable:r})=>t(Xs,{by:e,name:o,states:["suspect","down"],n:r})},{title:n(`Faulty
故障`),width:100,show:"minor",cell:({name:o,faulty:r})=>t(Xs,{by:e,name:o,states:["faulty"],n:r})},{title:n(`Out of service
已停用`),width:110,show:"minor",cell:o=>D(o.out_of_use)},{title:n(`Running
运行中`),width:90,show:"minor",cell:({running:o})=>D(o)},{title:n(`Load
负载`),width:240,cell:({load:o,capacity:r})=>t(xe,{used:o,limit:r})}];function Ys({summary:e}){let o=Ks.find(i=>i===T("by"))??"region",r=n(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=Ks.map(i=>[i,Zs(i)]),a=e[`${o}s`];return t(L,{title:r,class:"worker-totals",actions:t(Le,{label:n(`Group by
分组方式`),value:o,options:s,onChange:i=>Fe({by:i})}),children:[t(I,{label:r,columns:Vl(o),rows:a,keyOf:({name:i})=>i,empty:n(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(k,{tone:"info",children:n(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}z(["leader","主节点"],["worker","工作节点"]);var Io={on:["node","leader"],every:1e3},Jo=(e={})=>x(N("/v1/nodes/summary",e),{on:["node"],every:3e3}),Mo=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,Do=e=>e.worker?n(`worker
工作节点`):e.leader?n(`leader
主节点`):e.voter?n(`voter
投票者`):n(`non-voter
无投票权`),jn=({region:e,zone:o})=>[e,o].filter(Boolean).join(" / ");function Dn({node:e}){if(!e.lease_until)return t(ge,{});let o=F(e.lease_until)-_e();return o>0?t("span",{class:"ticking",children:he(o)}):t(A,{state:"down",children:n(`expired
已过期`)})}function In({node:e}){let o=eo(e.clock_offset??"");return Number.isNaN(o)?t(ge,{}):t("span",{class:"ticking",children:(o<=-.5?"−":"+")+he(o)})}var Jn=({node:e})=>e.no_jobs?t(y,{children:n(`no jobs
不运行作业`)}):t(xe,{used:e.load,limit:e.capacity});function ea({total:e=0,available:o=0}){return e?t(xe,{used:e-o,limit:e,text:`${Math.round((1-o/e)*100)}%`}):t(ge,{})}function Mn({node:{name:e,fault:o,set_status:r,measured:s}}){return!o||r!=="faulty"&&!s?.probe?.error?null:t(k,{tone:"bad",children:n(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:o.reason})})}var ta=()=>[{title:n(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:Zn(e),title:e,children:e})},{title:n(`Status
状态`),width:130,cell:e=>t(A,{state:e.status})},{title:n(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:Do(e)}):Do(e)},{title:n(`Load
负载`),width:180,cell:e=>t(Jn,{node:e})},{title:n(`Running
运行中`),width:80,show:"minor",cell:e=>D(e.running)},{title:n(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(ea,{total:e?.memory_total,available:e?.memory_available})},{title:n(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(ea,{total:e?.disk_total,available:e?.disk_available})},{title:n(`Lease
租约`),width:116,show:"minor",cell:e=>t(Dn,{node:e})},{title:n(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(In,{node:e})},{title:n(`Region
区域`),show:"minor",cell:e=>jn(e)||t(ge,{})},{title:n(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],ql=100,Ul=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function Hl({summary:e}){let{q:o,label:r}=Ze(),s={q:o,label:r,region:T("region").trim(),state:T("state")},a=Jo(s).data?.workers,i=N("/v1/nodes",{role:"worker",...s,page_token:T("page"),per_page:ql}),l=x(i,Io),c=it(l,({name:p})=>p),m=l.data?.next_page_token,d=l.data?.items.length??0;return t(L,{title:n(`Workers
工作节点`),class:"workers",actions:t(st,{selection:c,actions:[Jt(c.rows,Mo(e)),Mt(c.rows)]}),children:[t(ve,{children:[t(ze,{name:"q",label:n(`Filter by name
按名称筛选`),main:!0}),t(ze,{name:"region",label:n(`Region
区域`)}),t(ze,{name:"label",label:n(`Label: key=value
标签：键=值`)}),t(Re,{name:"state",label:n(`Status
状态`),all:n(`Any state
所有状态`),words:Ul})]}),t(re,{of:l}),t(I,{label:n(`Workers
工作节点`),columns:ta().filter(({title:p})=>p!==n(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:p})=>p,selection:c,empty:n(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[d>0&&a&&t("span",{children:n(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:d,n:a.nodes+a.left})}),m&&t("a",{href:O({page:m}),children:n(`Next page
下一页`)}),T("page")&&t("a",{href:O({page:null}),children:n(`First page
第一页`)})]})]})}function Gl(){let e=x("/v1/nodes?role=server&per_page=1000",Io),o=Jo().data,r=it(e,({name:s})=>s);return t(j,{title:n(`Nodes
节点`),actions:t(st,{selection:r,actions:[Jt(r.rows,Mo(o)),Mt(r.rows)]}),children:[t(re,{of:e}),e.data?.items.map(s=>t(Mn,{node:s},s.id)),t(I,{label:n(`Nodes
节点`),columns:ta(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:r,empty:""}),o&&o.workers.nodes+o.workers.left>0&&t(y,{children:[t(Ys,{summary:o}),t(Hl,{summary:o})]}),t(Qs,{})]})}function oa({total:e,available:o}){return t(xe,{used:e-o,limit:e,text:`${Dt(e-o)} / ${Dt(e)}`})}var Bn=(e=[])=>e.length>0&&e.map(o=>t("div",{children:o},o)),na=({job:e,task:o,node:r,error:s})=>`${e}/${o} · ${s??r}`;function Ql({node:{name:e,fault:o,measured:r,quarantined:s}}){let a=x(s?Et(e,"/details"):null,{on:["node","run"]}).data,i=r?.probe;return!o&&!s?null:t("div",{class:"card padded",children:t(me,{rows:[[n(`Failed starts
失败的启动`),Bn([...new Set(o?.failed.map(na))])],[n(`Successful starts on other nodes
其他节点上成功的启动`),Bn([...new Set(o?.worked?.map(na))])],[n(`Latest probe
最近一次探测`),o&&i?.fault===o.index&&(i.error??_("succeeded"))],[n(`Quarantined tasks
已隔离的任务`),Bn(a?.quarantined.map(({job:l,task:c,reason:m})=>`${l}/${c} · ${m}`))]]})})}function Kl({node:e}){let o=e.measured,r=e.status_set_at&&t(y,{children:[_(e.set_status)," · ",t(C,{at:e.status_set_at})," ",e.status_set_by]});return t(y,{children:[t("div",{class:"card padded",children:t(me,{rows:[[n(`Load
负载`),t(Jn,{node:e})],[n(`Processors
处理器`),o&&t(xe,{used:o.average,limit:o.cores,text:`${o.average.toFixed(2)} / ${o.cores}`})],[n(`Memory
内存`),o&&t(oa,{total:o.memory_total,available:o.memory_available})],[n(`Disk
磁盘`),o&&t(oa,{total:o.disk_total,available:o.disk_available})]]})}),t(me,{rows:[[n(`Role
角色`),Do(e)],[n(`Status
状态`),r],[n(`Deadline
截止期限`),e.evict_at&&t(C,{at:e.evict_at})],[n(`Last contact
最近联系`),t(gt,{at:e.last_contact})],[n(`Lease
租约`),t(Dn,{node:e})],[n(`Clock
时钟偏差`),t(In,{node:e})],[n(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:D(e.applied_index)})],[n(`Address
地址`),e.http],[n(`Join token
加入令牌`),e.enrollment?.token],[n(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[n(`Region
区域`),jn(e)],[n(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[n(`Joined
加入时间`),t(C,{at:e.joined_at})],[n(`Labels
标签`),e.labels&&t(ft,{of:e.labels})]]}),o?.disk_nearly_full&&t(k,{tone:"warn",children:o.output_cut?n(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):n(`The disk is nearly full.
磁盘即将写满。`)}),o?.backup_error&&t(k,{tone:"warn",children:n(`The node's last backup failed: {why}
最近一次备份失败：{why}`,{why:o.backup_error})})]})}function Xl({node:e}){let o=x(N("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t(L,{title:n(`Latest runs
最近的运行`),actions:t("a",{href:N("/ui/runs",{node:e}),children:n(`All
全部`)}),children:t(M,{of:o,children:({items:r})=>t(I,{label:n(`Latest runs
最近的运行`),columns:Fn(),rows:r,keyOf:({id:s})=>s,empty:n(`None yet.
暂无。`)})})})}function Zl({name:e}){let o=x(Et(e,"/details"),Io),r=Jo().data,s=o.data?.node,a=o.error?.status===404?{data:{}}:o,i=s?[s]:[],l=t(y,{children:[t(E,{primary:!0,action:Mt(i)}),t(E,{action:Jt(i,Mo(r))})]});return t(j,{title:s?.name??e,aside:s&&t(y,{children:[t(A,{state:s.status}),t(Sr,{silence:s.silence})]}),actions:l,children:t(M,{of:a,children:()=>s?t(y,{children:[t(Mn,{node:s}),t(Ql,{node:s}),t(Kl,{node:s}),t($r,{node:s.name}),t(Xl,{node:s.name})]}):t(k,{tone:"bad",children:n(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}var Yl=()=>[{title:n(`Pool
资源池`),cell:({name:e})=>t("strong",{title:e,children:e})},{title:n(`In use
已使用`),cell:({used:e,limit:o})=>t(xe,{used:e,limit:o})},{title:n(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:o})=>D(Math.max(o-e,0))},{title:n(`Jobs
作业`),width:110,cell:({jobs:e})=>D(e)}];function ec(){let e=x("/v1/pools?per_page=1000",{on:["pool"]});return t(j,{title:n(`Pools
资源池`),fill:!0,children:[t("p",{class:"description",children:n(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(re,{of:e}),t(I,{main:!0,label:n(`Pools
资源池`),columns:Yl(),rows:e.data?.items??(e.error&&[]),keyOf:({name:o})=>o,empty:!e.error&&n(`There are no pools. Define one with a pool block in a job file.
还没有资源池。可在作业文件中用 pool 块创建。`)})]})}function tc({outcome:e,signal:o,exit_code:r,error:s="",note:a,late_result:i,idle_timeout:l}){let c=l&&n(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:l}),d=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?o?`killed by ${o}`:`exit code ${r}`:s,p=i&&!i.counted?`its node reported later: ${i.outcome??""}`:"";return[c,d,p,a].filter(Boolean).join("; ")}var oc=e=>!!(e.node||e.started_at);function nc(e,o){let r=e.shards>1||o.name?`${e.name}/${o.name??o.shard}`:e.name,s=o.wait?"waiting":o.state,i=[...o.past??[],...oc(o.attempt)?[o.attempt]:[]].map(c=>{let d=!c.node&&c.outcome==="succeeded"?o.reason:c.outcome?tc(c):o.waiting;return{key:`${e.name} ${o.shard} ${c.number}`,name:r,task:e,shard:o,attempt:c,state:c.outcome??s,why:d?.length?d:c.placed??""}});return i.at(-1)?.state===s||o.state!=="pending"&&o.state!=="skipped"&&i.length>0?i:[...i,{key:`${e.name} ${o.shard}`,name:r,task:e,shard:o,state:s,why:o.waiting??o.reason??""}]}function ra({tasks:e=[]}){return e.flatMap(o=>{let r=(o.left_out??[]).map(i=>{let l=`${o.name}/${i}`;return{key:l,name:l,task:o,state:"skipped",why:"no shard: the node was unreachable or faulty when the task started"}}),s={key:o.name,name:o.name,task:o,state:o.state,why:o.reason??""};if(!o.items?.length)return[s];let a=o.state==="skipped"&&!o.skipped;return[...o.items.flatMap(i=>nc(o,i)),...r,...a?[s]:[]]})}var At=({attempt:e})=>!!(e?.started_at&&e.node);function zn(e){let o=e.filter(At),r=o.find(({shard:s})=>s?.state==="failed")?.shard;return o.findLast(({shard:s})=>s===r)??o.find(({state:s})=>s==="running")??o.at(-1)}function sa(e,o,r="",s=""){let a=e.filter(i=>i.task.name===o&&(r===""||i.shard?.shard===Number(r)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(r===""?zn(a):a.findLast(At))??a.at(-1)}var rc=/[^\r]{1,1000}/gu;function aa(e){return e.streams.map(o=>({...o,lines:e.lines.filter(({stream:r})=>r===o.stream)}))}function sc(e){let o=[],r,s=({stream:a,offset:i,time:l,text:c})=>{let m=Math.max(Date.parse(l??"")||0,o.at(-1)?.time??0),d=c.replace(/\r?\n$/,"");(d.length<=1e3&&!d.includes("\r")?[d]:d.match(rc)??[""]).forEach((u,f)=>o.push({stream:a,offset:i,piece:f,time:m,text:u}))};for(let a of e.flatMap(i=>i.lines))r=r?{...r,text:r.text+a.text}:a,a.text.endsWith(`
`)&&(s(r),r=void 0);return r&&s(r),o}function ac(e,{offset:o,first:r,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),c=o>r&&e[1]?.piece===0?1:0,m=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return c<m?e.slice(c,m):e}var Bo=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(o){this.streams.clear(),this.sizes.clear(),this.append(o)}append(o){let r=this.streams.size===0;for(let s of aa(o)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,ia(i?[...a,s]:[s],"oldest")),r=!0)}r&&this.merge()}prepend(o,r){let s=this.streams.get(o)??[],a=r.flatMap(aa),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(o,ia([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let o=this.ranges.map(d=>{let p=this.streams.get(d.stream)??[];return{...d,rows:ac(sc(p),d,p)}}),r=o.filter(({offset:d,first:p})=>d>p).map(({stream:d,rows:p})=>({stream:d,time:p[0]?.time??0})),s=o.filter(({next:d,size:p})=>d<p).map(({stream:d,rows:p})=>({stream:d,time:p.at(-1)?.time??1/0})),[a]=r.sort((d,p)=>p.time-d.time),[i]=s.sort((d,p)=>d.time-p.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,c]=[a?.time??0,i?.time??1/0],m=({time:d})=>l>c||d>=l&&d<=c;this.rows=o.flatMap(({rows:d})=>d.filter(m)).sort((d,p)=>d.time-p.time)}get ranges(){return[...this.streams].map(([o,r])=>({stream:o,offset:r[0]?.offset??0,next:r.at(-1)?.next??0,first:r.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(o)??0}))}get extent(){let o=r=>this.ranges.reduce((s,a)=>s+Math.max(r(a),0),0);return{before:o(r=>r.offset-r.first),behind:o(r=>r.size-r.next),size:o(r=>r.size)}}};function ia(e,o){let r=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(r()>1048576||s()>2e4);)e.splice(o==="oldest"?0:-1,1);return e}var ic=32768,Wn=65536,lc=8192,cc=4*Wn,Bt=({run:e,...o},r={})=>fe(e,"/logs",{...o,...r}),zo=class{constructor(o){this.ref=o}ref;buffer=new Bo;missing="";tailOnly=!1;async read(o){let r=await Qt(Bt(this.ref,{format:"lines",limit:Wn,...o}));return this.missing=r.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=r.headers.get("X-Rota-Log-Source")==="tail",await r.json()}async toEnd(){this.buffer.reset(await this.read({tail:ic}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:o,offset:r,time:s}){let a=o==="both"?{offset:0}:{[`${o}_offset`]:Math.max(r-lc,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(o){if(this.tailOnly||o&&this.buffer.extent.behind>cc)return this.toEnd();let r=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...r,stream:s&&!o?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let o=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!o)return;let{stream:r,offset:s,first:a}=o,i=[];for(let l=Math.max(a,s-Wn);l<s;){let c=await this.read({stream:r,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(c),l=Math.max(c.streams[0]?.next??s,l+1),c.lines.length===0)break}this.buffer.prepend(r,i)}};var Wo=500,la=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&");async function ca(e,o,r){let s=[],a={},i={};for(let l=!0;l;){let m=await(await Qt(Bt(e,{grep:la(o),ignore_case:"true",...a}),{signal:r})).json();if(s.push(...m.lines),s.length>Wo)return{lines:s.slice(0,Wo),limited:!0};l=!1;for(let{stream:d,next:p,size:u}of m.streams.filter(({stream:f})=>f!=="both"))a[`${d}_offset`]=p,l||=p<Math.min(i[d]??=u,u)}return{lines:s,limited:!1}}function ma(e,o){let r=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=new RegExp(la(o),"iu").exec(r);if(!s)return[r.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${r.slice(s.index-40,s.index)}`:r.slice(0,s.index),s[0],r.slice(a,a+1e3)]}var mc=250;function da({attempt:{run:e,task:o,shard:r,attempt:s},text:a,running:i,zone:l,onChoose:c}){let[m,d]=v();if(oe(()=>{let f=new AbortController,h=setTimeout(()=>{ca({run:e,task:o,shard:r,attempt:s},a,f.signal).then(b=>f.signal.aborted||d({text:a,found:b}),b=>f.signal.aborted||d({text:a,error:H(b).message}))},mc);return()=>{clearTimeout(h),f.abort()}},[e,o,r,s,a,i]),m?.text!==a)return t(de,{});if(!m.found)return t(k,{tone:"bad",children:m.error});let{lines:p,limited:u}=m.found;return t("div",{class:"matches",children:[t("small",{role:"status",children:u?n(`The first {count} matching lines
前 {count} 个匹配的行`,{count:Wo}):n(`Matching lines: {count}
匹配的行数：{count}`,{count:p.length})}),p.map(f=>{let[h,b,g]=ma(f.text,a);return t("button",{class:f.stream,onClick:()=>c(f),children:[t("span",{class:"stamp",children:f.time&&je(Date.parse(f.time),l).slice(11,19)}),t("bdi",{children:[t(nt,{text:h}),t("mark",{children:t(nt,{text:b})}),t(nt,{text:g})]})]},`${f.stream} ${f.offset}`)})]})}z(["off","已关闭"]);var dt=18,Vn=100,dc=400;function pc({buffer:e},{loaded:o,complete:r},s){let{behind:a}=e.extent;return s.leap??!o?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!r)?"newer":void 0}function uc(e,o,r){let[s,a]=v({reads:0,loaded:!1,complete:!1}),i=te(!1),l=pc(e,s,o),{running:c,following:m}=o;return oe(()=>{if(!l||i.current)return;let d=async()=>{i.current=!0;let f={loaded:!0,error:void 0,...l!=="older"&&{complete:!c}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(m):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&r()}catch(h){f={error:H(h).message}}i.current=!1,a(h=>({...h,...f,reads:h.reads+1}))},p=l==="newer"&&c&&(m||e.buffer.extent.behind===0),u=setTimeout(()=>{d()},s.error?ht:p?dc:0);return()=>clearTimeout(u)},[e,l,c,m,s,r]),s}var fc=(e,o)=>e.stream===o.stream&&e.offset===o.offset&&e.piece===o.piece,pa=(e,o)=>e.stream===o?.stream&&e.offset===o.offset;function ua({attempt:e,job:o,running:r,title:s,actions:a}){let[i]=v(()=>new zo(e)),[l,c]=v(!0),[m,d]=v(),[p,u]=v(""),[f,h]=v(),b=te(null),g=te({rows:[],scrolled:0}),[w]=v(()=>()=>{g.current.rows=[],d(void 0)}),{rows:R,extent:B}=i.buffer,{top:Q,bottom:ae,first:ee,last:be}=mo(b,R.length,dt),Lt=l?R.length<Vn:Q<Vn,ue=uc(i,{running:r,following:l,nearTop:Lt,nearBottom:ae>R.length-Vn,leap:m},w);!l&&R!==g.current.rows&&(g.current.scrolled=b.current?.scrollTop??0),ye(()=>{let[P,K]=[b.current,g.current];if(!P||K.rows===R&&!l)return;let Te=Math.max(Math.floor(K.scrolled/dt),Math.min(2,K.rows.length-1)),$t=K.rows[Te],Vt=$t?R.findIndex(Ho=>fc(Ho,$t)):-1,Pa=Math.max(R.findIndex(Ho=>pa(Ho,f))-3,0)*dt;P.scrollTop=l?P.scrollHeight:Vt<0?Pa:K.scrolled+(Vt-Te)*dt,g.current={rows:R,scrolled:P.scrollTop},P.dispatchEvent(new Event("scroll"))},[R,l,f]);let qo=({currentTarget:P})=>{let K=P.scrollHeight-P.scrollTop-P.clientHeight<dt/2;!K&&P.scrollTop<g.current.scrolled&&c(!1),K&&P.scrollTop>g.current.scrolled&&B.behind===0&&c(!0),g.current.scrolled=P.scrollTop},Nt=P=>{c(P==="end"),h(typeof P=="object"?P:void 0),d(P)},zt=G(o),Wt=`${e.task}/${e.shard} #${e.attempt}`,Uo=B.before===0&&i.buffer.ranges.some(P=>P.first>0);return t("section",{class:"card log","aria-label":n(`Log of {attempt}
{attempt} 的日志`,{attempt:Wt}),children:[t("div",{class:"card-head",children:[t("h2",{children:s}),t("div",{class:"actions",children:[t("small",{children:Dt(B.size)}),t("input",{type:"search","aria-label":n(`Search the output
搜索输出`),placeholder:n(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:p,onInput:P=>u(P.currentTarget.value)}),t("button",{onClick:()=>Nt("start"),children:n(`Start
开头`)}),t("button",{"aria-pressed":l,onClick:()=>Nt("end"),children:r?n(`Follow
跟随`):n(`End
末尾`)}),t("a",{class:"button icon-button",href:qt(Bt(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":n(`Download
下载`),title:n(`Download
下载`),children:t(ce,{name:"download"})}),a]})]}),ue.error&&t(k,{tone:"bad",children:ue.error}),i.missing&&t(k,{tone:"warn",children:n(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:i.missing})}),Uo&&Q===0&&t(k,{tone:"info",children:n(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),p&&t(da,{attempt:e,text:p,running:r,zone:zt,onChoose:Nt}),t("div",{class:"lines",ref:b,tabIndex:0,role:"group","aria-label":Wt,onScroll:qo,children:[t("div",{style:{height:`${R.length*dt}px`,paddingTop:`${ee*dt}px`},children:R.slice(ee,be).map(({stream:P,offset:K,piece:Te,time:$t,text:Vt})=>t("div",{class:P,"aria-current":pa({stream:P,offset:K},f)||void 0,children:[t("span",{class:"stamp",children:$t>0&&Te===0&&je($t,zt).slice(11,19)}),t("bdi",{children:t(nt,{text:Vt})})]},`${P} ${K} ${Te}`))}),!ue.loaded&&!ue.error&&t(de,{}),ue.loaded&&R.length===0&&t(W,{children:r?n(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):n(`There is no output.
没有输出。`)})]})]})}var qn=4;function fa(e){let o=Gt("task").slice(0,qn).flatMap((r,s)=>sa(e,r,Gt("shard")[s],Gt("attempt")[s])??[]);return o.length>0?[...new Set(o)]:[zn(e)??[]].flat()}function Vo(e){let o=e.length>1?e.filter(r=>r.attempt):e;return O({task:o.map(({task:r})=>r.name),shard:o.flatMap(({shard:r})=>r?String(r.shard):[]),attempt:o.flatMap(({attempt:r})=>r?String(r.number):[])})}function hc({run:e,one:o,others:r}){let{task:s,shard:a,attempt:i,name:l,state:c}=o,m=t(y,{children:[t("span",{class:"clip",children:[l," ",i&&`#${i.number}`]}),t(A,{state:c})]}),d=r.length>0&&t("a",{class:"button icon-button",href:Vo(r),"aria-label":n(`Close
关闭`),title:n(`Close
关闭`),children:t(ce,{name:"cross"})});if(!a||!i||!At(o))return t(L,{title:m,actions:d,children:t(W,{children:[t("p",{children:s.wait_driver?n(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):n(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),s.child_run_id&&t("p",{children:[n(`Called run
被调用的运行`)," ",t(X,{id:s.child_run_id})]}),o.why&&t(J,{text:o.why,job:S(e)})]})});let p={run:e.id,task:s.name,shard:a.shard,attempt:i.number};return t(ua,{attempt:p,job:S(e),running:!i.outcome,title:m,actions:d})}function ha({run:e,shown:o}){return t("div",{class:"logs",children:o.map(r=>t(hc,{run:e,one:r,others:o.filter(s=>s!==r)},r.key))})}function ga({progress:{percent:e,message:o}}){let r=Math.floor(e);return t("span",{title:o,children:[t("span",{class:"meter",role:"progressbar","aria-label":n(`Reported progress
任务报告的进度`),"aria-valuenow":r,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",r,"% ",o]})}function gc({one:{attempt:e,state:o},span:r}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(Pr(l,r),0),1)*100,[a,i]=[s(F(e.started_at)),s(F(e.ended_at)||r.to)];return t("div",{class:"gantt",children:t("span",{class:Je(o).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function bc({task:e,why:o}){let r=e.state==="waiting"?e.depends_on:void 0;return o||(r?.length?n(`after {job}
在 {job} 之后`,{job:r.slice(0,5).join(", ")+(r.length>5?", …":"")}):"")}var ba=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"}),Un=100;function yc(e,o,r){let s=c=>[...new Set(c.flatMap(({attempt:m})=>m?.node||[]))],a=rt(()=>s(e),[e]),i=a.length>Un?s(e.slice(o,r+1)).slice(0,Un):a,l=x(i.length>0?N("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:c,name:m})=>[c,m]))}function ya({run:e,tries:o,shown:r}){let[[s,a],i]=v([0,Un]),l=Ut((f,h)=>i([f,h]),[]),c=yc(o,s,a),m=rt(()=>o.reduce((f,h)=>Math.min(f,F(h.attempt?.started_at)||1/0),1/0),[o]),d={from:m,to:Math.max(F(e.ended_at)||Kt.value,m+1)},p=m<1/0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:he(d.to-m)})]}),u=[{title:n(`Task
任务`),share:22,cell:f=>t("a",{href:Vo([f]),onClick:ba,title:f.name,"aria-current":r.includes(f)||void 0,children:[f.name," ",f.attempt&&t("span",{class:"muted",children:["#",f.attempt.number]})]})},{title:n(`State
状态`),width:164,cell:({state:f})=>t(A,{state:f})},{title:n(`Node
节点`),width:100,show:"minor",cell:f=>t(Ye,{names:[c.get(f.attempt?.node??"")]})},{title:n(`Timeline
时间线`),show:"minor",head:p||void 0,cell:f=>t(gc,{one:f,span:d})},{title:n(`Duration
耗时`),width:84,show:"minor",cell:({attempt:f})=>f?.outcome&&!f.ended_at?t(ge,{}):t(Ae,{from:f?.started_at,to:f?.ended_at})},{title:n(`Details
详情`),cell:f=>{let h=f.attempt===f.shard?.attempt&&!f.shard?.waiting&&f.shard?.progress;if(h)return t(ga,{progress:h});let b=f.attempt===f.shard?.attempt&&f.task.child_run_id,g=bc(f);return t(y,{children:[b&&t(X,{id:b})," ",(g||!b)&&t(J,{text:g,job:S(e)})]})}},{title:n(`Show this log beside the others
并排显示此日志`),head:t(po,{children:n(`Show this log beside the others
并排显示此日志`)}),width:48,cell:f=>At(f)&&!r.includes(f)&&t("a",{class:"button icon-button plain pin",onClick:ba,href:Vo([...r.slice(0,qn-1),f]),"aria-label":n(`Show this log beside the others
并排显示此日志`),title:n(`Show this log beside the others
并排显示此日志`),children:t(ce,{name:"split"})})}];return t(I,{label:n(`Attempts
尝试`),tall:!0,columns:u,rows:o,onRange:l,keyOf:({key:f})=>f,isCurrent:f=>r.includes(f),empty:""})}var wa=20;function wc({plan:e}){let o=(...r)=>{let s=e.tasks.filter(({action:a})=>r.includes(a)).map(({name:a})=>a);return s.slice(0,wa).join(", ")+(s.length>wa?", …":"")};return t(me,{rows:[[n(`Kept
保留`),o("keep")],[n(`Will run
将运行`),o("continue","repeat","add")],[n(`Skipped or removed
跳过或移除`),o("skip","remove")],[n(`New workspace
新工作区`),e.new_workspace]]})}var va=e=>t("p",{children:n(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function Hn(e,o){let r=uo(o&&!e.current_version?[]:[e]),s=e.tasks?.filter(({state:c})=>c==="succeeded")??[],a=c=>({update:o,from_tasks:[U(c,"from")].filter(Boolean)}),i=async c=>t(wc,{plan:await $("POST",fe(e.id,"/retry/plan"),a(c))}),l=c=>$("POST",fe(e.id,"/retry"),a(c));return{...r,verb:o?n(`Retry with the current version
用当前版本重试`):r.verb,body:t(y,{children:[o?va(e):r.body,s.length>0&&t(pe,{name:"from",label:n(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",n(`(none)
（无）`)],...s.map(({name:c})=>[c,c])]}),t(St,{dryRun:i})]}),targets:r.targets.map(c=>({...c,perform:l}))}}var ka=e=>({verb:n(`Continue with the current version
用当前版本继续`),icon:"retry",body:va(e),targets:yt(e)&&e.current_version?[tn(e,"/update")]:[]});function xa(e){let o=e.tasks?.filter(a=>a.failed>0)??[],r=async a=>{let i=U(a,"task"),l=o.find(({name:m})=>m===i)?.items,c=Ie(a,"shards").map(m=>{let d=/^\d+$/.test(m)?Number(m):l?.find(({name:p})=>p===m)?.shard;if(d===void 0)throw new ie(n(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:i,shard:m}));return d});await $("POST",fe(e.id,`/tasks/${encodeURIComponent(i)}/retry`),{shards:c})},s=o.some(a=>a.shards>1);return{verb:n(`Retry one task
重试单个任务`),icon:"retry",body:t(y,{children:[t("p",{children:n(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)}),t(pe,{name:"task",label:n(`Task
任务`),options:o.map(({name:a})=>[a,a])}),s&&t(V,{name:"shards",label:n(`Shards
分片`),hint:n(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)})]}),targets:o.length>0&&(e.tasks_total>1||s)?[{...tn(e,""),perform:r}]:[]}}z(["off","已关闭"]);var Gn=5;function Ta(e,o,r){let s=fe(e.id,`/tasks/${encodeURIComponent(o.task)}/${r?"approve":"reject"}`);return{verb:r?n(`Approve
批准`):n(`Reject
拒绝`),icon:r?"check":"cross",dangerous:!r,body:t(y,{children:[o.wait?.message&&t("p",{children:o.wait.message}),t("label",{class:"field",children:[n(`Comment
备注`),t("input",{name:"comment",maxLength:300,autocomplete:"off"})]})]}),targets:[{name:o.task,requires:{to:"operate",namespace:e.namespace},perform:a=>$("POST",s,{comment:U(a,"comment"),attempt:o.attempt.number})}]}}var Qn=e=>e.items?.find(o=>o.wait);function Ca({run:e}){let o=s=>s.wait?.kind==="approval",r=(e.tasks??[]).flatMap(s=>Qn(s)??[]).sort((s,a)=>Number(o(a))-Number(o(s)));return r.length===0?null:t(k,{tone:"info",children:[r.slice(0,Gn).map(s=>t("p",{class:"spaced wait",children:[t("strong",{children:s.task}),t(J,{text:s.waiting,job:S(e)}),s.wait?.run_id&&t(X,{id:s.wait.run_id}),o(s)&&t(y,{children:[t(E,{primary:!0,action:Ta(e,s,!0)}),t(E,{action:Ta(e,s,!1)})]})]},s.task)),r.length>Gn&&n(`and {n} more
另有 {n} 项`,{n:r.length-Gn})]})}function vc({run:e}){let o=S(e),r=e.for??e.scheduled_at??(e.trigger==="delayed"&&e.not_before);return t(me,{rows:[[n(`Run
运行`),t("span",{class:"mono",children:e.id})],[n(`Version
版本`),t("a",{href:Ce(o,"source",{version:e.version}),children:e.version})],[n(`Trigger
触发方式`),_(e.trigger)],[e.caller?n(`Called by
调用方`):n(`Upstream run
上游运行`),e.upstream_run_id&&t(X,{id:e.upstream_run_id})],[n(`Due
计划时间`),r&&t(C,{at:r,job:o})],[n(`Time (run.time)
时间（run.time）`),e.run_time&&t(C,{at:e.run_time,job:o})],[n(`Started
开始时间`),t(C,{at:e.started_at,job:o})],[n(`Duration
耗时`),t(Ae,{from:e.started_at,to:e.ended_at})],[n(`Tasks finished
已结束任务`),e.tasks_total>1&&`${D(e.tasks_done)} / ${D(e.tasks_total)}`],[n(`Workspace
工作区`),e.workspace_node&&t(Ye,{names:[e.workspace_node]})],[n(`Parameters
参数`),e.params&&t(ft,{of:e.params})]]})}function kc({run:e}){let o=x(fe(e.id,"/why"),{on:["run"],run:e.id,every:yt(e)?2e3:void 0}).data;if(!o?.cause||yt(e)&&e.tasks?.some(s=>s.name===o.cause?.task&&Qn(s)))return null;let r=e.state==="succeeded"&&o.cause.kind!=="slow";return t(k,{tone:Je(e.state).tone==="good"||e.delayed_until?"info":"warn",children:t("details",{children:[t("summary",{children:t(et,{of:r?{...e,cause:o.cause}:{failure:o.cause},job:S(e)})}),t(_t,{why:o,job:S(e)})]})})}function xc({run:e}){let o=rt(()=>ra(e),[e]),r=fa(o),s=T("view")==="graph"?"graph":"attempts",a=[["attempts",n(`Attempts
尝试`)],["graph",n(`Graph
依赖图`)]],i=e.tasks_total>1&&t(Le,{label:n(`Tasks
任务`),value:s,options:a,onChange:l=>se(O({view:l}))});return t(y,{children:[t(vc,{run:e}),e.late_result&&t(k,{tone:e.late_result.counted?"info":"warn",children:n(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),t(kc,{run:e}),t(Ca,{run:e}),t(L,{title:n(`Tasks
任务`),actions:i,class:"attempts",children:s==="graph"?t(Fo,{tasks:e.tasks?.map(Nn)??[],shape:`${e.id} ${e.version}`,linkOf:({name:l})=>O({task:l,shard:null,attempt:null})}):t(ya,{run:e,tries:o,shown:r})}),t(ha,{run:e,shown:r})]})}function Tc({id:e}){let o=x(fe(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&yt(s)&&!s.delayed_until?700:void 0})),r=o.data;return t(j,{title:r?n(`Run of {job}
{job} 的运行`,{job:Z(S(r))}):n(`Run {id}
运行 {id}`,{id:e}),heading:r&&t(y,{children:[t(ke,{id:S(r)})," ",t("span",{class:"muted",children:"/"})," ",n(`Run
运行`)]}),fill:!0,zone:G(r&&S(r)),aside:r&&t(On,{run:r}),actions:r&&t(y,{children:[t(E,{primary:!0,action:Hn(r,!1),shortcut:"r"}),t(E,{action:Hn(r,!0)}),t(E,{action:xa(r)}),t(E,{action:ka(r)}),t(E,{action:fo([r])})]}),children:[t(M,{of:o,children:s=>t(xc,{run:s})}),o.error?.status===404&&t("p",{children:[n(`Only the latest runs of a job are kept, and a skipped time has no run. The ledger still shows the outcome.
作业只保留最近的运行，被跳过的计划没有运行。结果仍可在台账中查看。`)," ",t("a",{href:"/ui/ledger",children:n(`Ledger
台账`)})]})]})}function Cc(){Ee("localStorage","signedOutAt",Date.now()),Xn("sessionStorage"),Ee("sessionStorage","owner","")}async function Sa(){Go.leaving=!0;let e=await fetch(qt("/logout"),{method:"POST",signal:AbortSignal.timeout(er)}).catch(()=>null);if(!e?.headers.has("X-Rota-Node")||e.status===403)throw Go.leaving=!1,new ie(e?`HTTP ${e.status}`:n(`The node is not responding.
节点无响应。`));Cc(),tr(e.ok||e.status===401?"signed-out":"unconfirmed")}function Sc({me:e,onClose:o}){let[r,s]=v(""),a=[[n(`Name
名称`),e.name??_(e.kind)],[n(`Role
角色`),_(e.role)],[e.isolated?n(`Limited to namespaces
仅限命名空间`):n(`Can change namespaces
可变更的命名空间`),e.namespaces?.join(", ")],[n(`Jobs run as
作业运行用户`),e.as?.join(", ")],[n(`Valid until
有效期至`),e.expires_at&&Me(Date.parse(e.expires_at),G())]];return t(Qe,{title:n(`Account
账户`),onClose:o,children:[t("dl",{class:"account-details",children:a.map(([i,l])=>l&&t("div",{children:[t("dt",{children:i}),t("dd",{children:l})]},i))}),!e.session&&t("p",{class:"muted",children:n(`The browser sends a password with each request. Close it to sign out.
浏览器随每个请求发送密码。关闭浏览器即可退出登录。`)}),r&&t(k,{tone:"bad",children:`${n(`You are still signed in.
你仍处于登录状态。`)} ${r}`}),t("div",{class:"actions",children:[t("button",{onClick:o,children:n(`Close
关闭`)}),e.session&&t("button",{class:"primary",onClick:()=>{Sa().catch(i=>s(H(i).message))},children:n(`Sign out
退出登录`)})]})]})}function _a({rows:e}){return t("dl",{class:"keys",children:e.map(([o,r])=>t("div",{children:[t("dt",{children:o.split(" ").map(s=>t("kbd",{children:s},s))}),t("dd",{children:r})]},o))})}function _c(){return t(Qe,{title:n(`Keyboard shortcuts
键盘快捷键`),wide:!0,onClose:()=>Or.value=null,children:[t("div",{class:"columns",children:[t(_a,{rows:Er.map(({key:e,title:o})=>[`g ${e}`,n(o)])}),t(_a,{rows:[["Ctrl K",n(`Go to a job, run, node or page
跳转到作业、运行、节点或页面`)],["/",n(`Filter
筛选`)],["j k",n(`Next and previous row
下一行、上一行`)],["Enter",n(`Open the row
打开该行`)],["x",n(`Select the row
选中该行`)],["r",n(`Run or retry
运行或重试`)],["+ -",n(`Zoom the timeline
缩放时间线`)],["← →",n(`Move the timeline
平移时间线`)],["Esc",n(`Close, or leave a field
关闭，或离开输入框`)],["?",n(`Show this list
本列表`)]]})]}),t("p",{children:[t("a",{href:"/ui/tables",target:"_self",children:n(`Version without JavaScript
无脚本页面`)})," · ",t("a",{href:"/ui/licenses.txt",target:"_self",children:n(`Licences
许可证`)})]})]})}export{Sc as AccountDialog,fi as Apply,gi as Audit,Ti as Autoscale,Pi as Cron,Ni as Events,Gi as Form,_c as Help,Rl as Job,Ml as Ledger,Zl as Node,Gl as Nodes,ec as Pools,Qa as Receivers,Tc as Run,Bl as Runs,$a as Secrets,ei as Silences,za as Tokens};
