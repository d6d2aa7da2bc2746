import{$ as Pe,$a as U,$b as Ye,A as Oe,B as X,Bb as tn,Bc as Nr,C as N,Cb as A,Cc as wt,D as V,Da as De,Db as so,Dc as on,E as Se,Ea as Ft,Eb as at,Ec as fo,F as ge,Fa as Zo,Fc as ho,G as ut,Ga as eo,Gb as kr,Gc as $r,H as Et,Ha as cr,Hb as Be,Hc as Er,I as Yn,Ia as mr,Ib as be,Ic as Fr,J as er,Ja as G,Jb as ze,Kb as Ot,Kc as Or,La as j,Lb as xe,Lc as jr,M as T,Ma as L,Mb as We,Mc as lt,N as Gt,Na as W,Nb as Ae,O as ke,Oa as dr,Ob as xr,Oc as Dr,P as F,Pa as k,Pb as ao,Pc as Ir,Q as se,Qa as re,Qb as Xe,R as je,Ra as pe,Rb as io,Sa as M,Sb as O,T as ie,Ta as me,Tb as ye,U as H,Ua as ft,Ub as C,V as tr,Va as Ke,Vb as gt,W as Qo,Wb as Le,X as or,Xa as to,Xb as bt,Y as Qt,Ya as E,Yb as lo,Z as nr,Zb as Te,_ as $,_a as st,_b as Z,a as b,aa as Kt,ab as ur,ac as Tr,bb as oo,bc as co,c as Vt,ca as rr,cb as ht,cc as mo,da as sr,dc as Cr,ea as ar,eb as x,ec as I,f as v,fc as Sr,g as oe,gb as Xo,gc as yt,h as ve,hc as _r,i as te,ib as no,ic as Pr,j as rt,jb as q,jc as it,k as Ut,ka as Ko,kb as Ze,kc as Rr,la as ir,lb as fe,m as Zn,ma as Zt,mb as Yo,mc as uo,nb as en,oa as pt,ob as Ie,p as Ht,pa as Re,pb as Je,pc as ne,q as Fe,qa as Xt,qb as ro,qc as J,r as Xn,ra as Yt,rb as pr,rc as po,sa as t,sb as fr,t as z,ta as ce,tb as hr,tc as Ar,u as ue,ua as Qe,ub as gr,uc as Lr,vb as br,w as D,wb as yr,x as n,xb as wr,xc as Ne,y as _,yb as vr,z as S,za as lr,zb as Me}from"./chunk-MLLHZLKR.js";import{a as Ea,b as Fa}from"./chunk-SQE76S5B.js";var Rs=Ea((Xh,Ps)=>{"use strict";var tt=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],ol=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,Tn=class e{static escapeForHtml(o){return new e().escapeForHtml(o)}static linkify(o){return new e().linkify(o)}static ansiToHtml(o,r){return new e().ansiToHtml(o,r)}static ansiToJson(o,r){return new e().ansiToJson(o,r)}static ansiToText(o,r){return new e().ansiToText(o,r)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let c=0;c<2;++c)for(let m=0;m<8;++m)this.PALETTE_COLORS.push(tt[c][m].color);let o=[0,95,135,175,215,255],r=(c,m,d)=>o[c]+", "+o[m]+", "+o[d],s,a,i;for(let c=0;c<6;++c)for(let m=0;m<6;++m)for(let d=0;d<6;++d)this.PALETTE_COLORS.push(r(c,m,d));let l=8;for(let c=0;c<24;++c,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(o){return o.replace(/[&<>\"]/gm,r=>r=="&"?"&amp;":r=='"'?"&quot;":r=="<"?"&lt;":r==">"?"&gt;":"")}linkify(o){return o.replace(ol,r=>`<a href="${r}">${r}</a>`)}ansiToHtml(o,r){return this.process(o,r,!0)}ansiToJson(o,r){return r=r||{},r.json=!0,r.clearLine=!1,this.process(o,r,!0)}ansiToText(o,r){return this.process(o,{hyperlinks:!!(r&&r.hyperlinks)},!1)}process(o,r,s){let a=this;r==null&&(r={});let i=o.split(r.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();r.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),r.clearLine=/\r/.test(o);let c=i.map(m=>this.processChunk(m,r,s));if(r&&r.json){let m=a.processChunkJson("",r);return m.content=l,m.clearLine=r.clearLine,c.unshift(m),r.remove_empty&&(c=c.filter(d=>!d.isEmpty())),c}else c.unshift(l);return c.join("")}processChunkJson(o,r,s){r=typeof r>"u"?{}:r;let a=r.use_classes=typeof r.use_classes<"u"&&r.use_classes,i=r.key=a?"class":"color",l={content:o,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:r.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};r.hyperlinks&&(l.link=null);let c=o.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),m=r.hyperlinks&&o.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(m&&(c=[o,"","","m",m[2]]),!c)return l;let d=l.content=c[4],u=m?[]:c[2].split(";");if(c[1]!==""||c[3]!=="m"||!s)return l;let p=this;for(m&&(p.link=m[1]||null);u.length>0;){let f=u.shift(),h=parseInt(f);if(isNaN(h)||h===0)p.fg=p.bg=null,p.decorations=[];else if(h===1)p.addDecoration("bold");else if(h===2)p.addDecoration("dim");else if(h===3)p.addDecoration("italic");else if(h===4)p.addDecoration("underline");else if(h===5)p.addDecoration("blink");else if(h===7)p.addDecoration("reverse");else if(h===8)p.addDecoration("hidden");else if(h===9)p.addDecoration("strikethrough");else if(h===21)p.removeDecoration("bold");else if(h===22)p.removeDecoration("bold"),p.removeDecoration("dim");else if(h===23)p.removeDecoration("italic");else if(h===24)p.removeDecoration("underline");else if(h===25)p.removeDecoration("blink");else if(h===27)p.removeDecoration("reverse");else if(h===28)p.removeDecoration("hidden");else if(h===29)p.removeDecoration("strikethrough");else if(h===39)p.fg=null;else if(h===49)p.bg=null;else if(h>=30&&h<38)p.fg=tt[0][h%10][i];else if(h>=90&&h<98)p.fg=tt[1][h%10][i];else if(h>=40&&h<48)p.bg=tt[0][h%10][i];else if(h>=100&&h<108)p.bg=tt[1][h%10][i];else if(h===38||h===48){let y=h===38;if(u.length>=1){let g=u.shift();if(g==="5"&&u.length>=1){let w=parseInt(u.shift());if(w>=0&&w<=255)if(!a)this.PALETTE_COLORS||p.setupPalette(),y?p.fg=this.PALETTE_COLORS[w]:p.bg=this.PALETTE_COLORS[w];else{let P=w>=16?"ansi-palette-"+w:tt[w>7?1:0][w%8].class;y?p.fg=P:p.bg=P}}else if(g==="2"&&u.length>=3){let w=parseInt(u.shift()),P=parseInt(u.shift()),B=parseInt(u.shift());if(w>=0&&w<=255&&P>=0&&P<=255&&B>=0&&B<=255){let Q=w+", "+P+", "+B;a?y?(p.fg="ansi-truecolor",p.fg_truecolor=Q):(p.bg="ansi-truecolor",p.bg_truecolor=Q):y?p.fg=Q:p.bg=Q}}}}}if(p.fg!=="ansi-truecolor"&&(p.fg_truecolor=null),p.bg!=="ansi-truecolor"&&(p.bg_truecolor=null),p.fg===null&&p.bg===null&&p.decorations.length===0&&p.link===null)return l;{let f=[],h=[],y={};return l.fg=p.fg,l.bg=p.bg,l.fg_truecolor=p.fg_truecolor,l.bg_truecolor=p.bg_truecolor,l.decorations=p.decorations,l.decoration=p.decorations.slice(-1).pop()||null,r.hyperlinks&&(l.link=p.link),l.was_processed=!0,l}}processChunk(o,r,s){r=r||{};let a=this.processChunkJson(o,r,s),i=r.use_classes;if(a.decorations=a.decorations.filter(f=>{if(f==="reverse"){a.fg||(a.fg=tt[0][7][i?"class":"color"]),a.bg||(a.bg=tt[0][0][i?"class":"color"]);let h=a.fg;a.fg=a.bg,a.bg=h;let y=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=y,a.isInverted=!0,!1}return!0}),r.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],c=[],m=[],d={},u=f=>{let h=[],y;for(y in f)f.hasOwnProperty(y)&&h.push("data-"+y+'="'+this.escapeForHtml(f[y])+'"');return h.length>0?" "+h.join(" "):""};a.isInverted&&(d["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(d["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(d["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(f=>{if(i){c.push("ansi-"+f);return}f==="bold"?c.push("font-weight:bold"):f==="dim"?c.push("opacity:0.5"):f==="italic"?c.push("font-style:italic"):f==="hidden"?c.push("visibility:hidden"):f==="strikethrough"?m.push("line-through"):m.push(f)}),m.length&&c.push("text-decoration:"+m.join(" "));let p=a.content;return(!a.link||l.length||c.length||Object.keys(d).length)&&(i?p='<span class="'+l.concat(c).join(" ")+'"'+u(d)+">"+p+"</span>":p='<span style="'+l.concat(c).join(";")+'"'+u(d)+">"+p+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(p='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+p+"</a>"),p}addDecoration(o){this.decorations.indexOf(o)<0&&this.decorations.push(o)}removeDecoration(o){let r=this.decorations.indexOf(o);for(;r>=0;)this.decorations.splice(r,1),r=this.decorations.indexOf(o)}};Ps.exports=Tn});var nn=200,Oa=2e3;function le(e,o,r,s="page"){let a=N(e,{...o,page_token:T(s)}),[i,l]=v({list:a,row:0}),c=Math.max(i.list===a?i.row:0,ke("row")),m=Math.min((Math.floor((c+nn/2)/nn)+1)*nn,Oa),d=N(e,{...o,page_token:T(s),per_page:m}),u=x(d,r),p=te(a);p.current=a;let f=Ut((h,y)=>{let g=p.current;l(w=>w.list===g&&y<=w.row?w:{list:g,row:y})},[]);return{...u,rows:u.data?.items??(u.error&&[]),outdated:Xo(u.of)!==Xo(d),onRange:f,pageParam:s}}function vt({list:{data:e}}){if(!e)return null;let o=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:o?n(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):n(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),T("page")&&t("a",{href:F({page:null,row:null}),children:n(`Newest
最新`)}),o&&t("a",{href:F({page:o,row:null}),children:n(`Older
更早`)})]})}function _e({list:e,empty:o,...r}){let s=e.data?.next_page_token;return t(b,{children:[t(re,{of:e}),t(J,{...r,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:!e.error&&o}),(s??T(e.pageParam))&&t("div",{class:"card-foot",children:[T(e.pageParam)&&t("a",{href:F({[e.pageParam]:null}),children:n(`First page
第一页`)}),s&&t("a",{href:F({[e.pageParam]:s}),children:n(`Next page
下一页`)})]})]})}var kt=({children:e})=>t(xe,{children:[t(We,{name:"ns",label:n(`Namespace
命名空间`),main:!0}),e]}),ct=()=>({namespace:T("ns").trim()||"*"}),xt=()=>t(q,{name:"namespace",label:n(`Namespace
命名空间`),defaultValue:T("ns").trim()||Xt(),required:!0}),Tt=({id:e})=>t("strong",{title:e,children:t(bt,{id:e})}),et=e=>({title:n(`Actions
操作`),head:t(po,{children:n(`Actions
操作`)}),width:180,cell:o=>t("span",{class:"row-actions",children:e(o).map(r=>t(E,{action:r},r.verb))})});z(["off","已关闭"]);var Mr=(e,o,r=!1)=>N(`/v1/secrets/${encodeURIComponent(o)}`,{namespace:e,force:r}),Jr=e=>({verb:e?n(`Replace
替换`):n(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(b,{children:[!e&&t(b,{children:[t(q,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0,hint:n(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(xt,{})]}),t("label",{class:"field",children:[n(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]})]}),targets:[{name:e?X(S(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:o=>$("PUT",Mr(e?.namespace??U(o,"namespace").trim(),e?.name??U(o,"name").trim()),{value:U(o,"value")})}]}),ja=e=>({verb:n(`Delete
删除`),dangerous:!0,body:t(Ze,{name:"force",label:n(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:X(S(e)),requires:{to:"change secrets",namespace:e.namespace},perform:o=>$("DELETE",Mr(e.namespace,e.name,o.has("force")))}]});function Da(){let e=le("/v1/secrets",ct(),{on:["audit"]}),o=location.protocol==="https:",r=x(o?null:"/v1/secure").data,s=o||r?.dev,a=Re({to:"change secrets"});return t(j,{title:n(`Secrets
机密`),actions:s&&t(E,{action:Jr()}),children:[t("p",{class:"description",children:[n(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),r&&!s&&!a&&t(k,{tone:"info",children:[n(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(kt,{}),t(_e,{label:n(`Secrets
机密`),list:e,columns:[{title:n(`Name
名称`),cell:i=>t(Tt,{id:S(i)})},{title:n(`Last set
上次设置`),width:ne,cell:i=>t(C,{at:i.set_at})},{title:n(`By
操作者`),cell:i=>t(I,{text:i.set_by})},et(i=>[...s?[Jr(i)]:[],ja(i)])],keyOf:S,empty:n(`There are no secrets.
没有机密。`)})]})}z(["isolated","隔离"]);var Br="abcdefghijklmnopqrstuvwxyz234567",Ia=52;async function Ja(e){let o=Array.from(crypto.getRandomValues(new Uint8Array(Ia)),i=>Br[i%Br.length]).join(""),r=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(o))),s={name:Ie(e,"name"),role:U(e,"role"),isolated:e.has("isolated"),namespaces:Je(e,"namespaces"),as:Je(e,"as"),expires_in:Ie(e,"expires"),digest:btoa(String.fromCharCode(...r))},a=await $("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${o}`}}function Ma(){let[e,o]=v("viewer"),[r,s]=v(!1);return t(b,{children:[t(q,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0}),t(fe,{name:"role",label:n(`Role
角色`),options:["viewer","operator","admin"].map(a=>[a,_(a)]),onChange:a=>o(a.currentTarget.value)}),e!=="admin"&&t(Ze,{name:"isolated",label:n(`Isolated: it can read only its own namespaces
隔离：只能读取自己的命名空间`),checked:r,onChange:()=>s(!r)}),(e==="operator"||e==="viewer"&&r)&&t(q,{name:"namespaces",label:n(`Namespaces
命名空间`),required:!0,hint:`${n(`Separated by commas.
用逗号分隔。`)} ${n(`* means all namespaces.
* 表示所有命名空间。`)}`}),e==="operator"&&t(q,{name:"as",label:n(`Jobs run as
作业运行用户`),hint:n(`Users, separated by commas. Without a user, the token cannot apply or delete jobs.
用户名，用逗号分隔。未指定用户时，此令牌不能应用或删除作业。`)}),t(q,{name:"expires",label:n(`Expires after
有效期`),placeholder:"90d",hint:n(`Leave empty for a token that never expires.
留空则永不过期。`)})]})}var zr=e=>({verb:n(`Create a token
创建令牌`),icon:"plus",body:t(Ma,{}),targets:[{name:"",requires:{to:"administer"},perform:o=>Ja(o).then(e)}]});z(["expired","已过期"],["worker","工作节点"]);var Ba=({name:e,role:o})=>({verb:n(`Revoke
吊销`),dangerous:!0,body:t(b,{children:[t("p",{children:o==="worker"?n(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):n(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),pt.value?.kind==="token"&&pt.value.name===e&&t(k,{tone:"warn",children:n(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>$("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),za=e=>e.revoked_at?"revoked":e.expires_at&&O(e.expires_at)<=Pe()?"expired":"valid",Wa=({role:e,isolated:o,job:r,namespaces:s,as:a})=>[_(e),o&&n(`isolated
隔离`),r&&X(S(r)),s?.join(", "),a&&n(`as {users}
运行用户 {users}`,{users:a.join(", ")})].filter(Boolean).join(" · "),qa=()=>[{title:n(`Name
名称`),share:16,cell:({name:e})=>t(Tt,{id:e})},{title:n(`State
状态`),width:110,cell:e=>t(A,{state:za(e)})},{title:n(`Rights
权限`),cell:e=>t(I,{text:Wa(e)})},{title:n(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(C,{at:e.revoked_at??e.expires_at})},{title:n(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(C,{at:e.last_used_at})},{title:n(`Created by
创建者`),width:180,show:"wide",cell:e=>t(I,{text:e.created_by})},{...et(e=>e.revoked_at?[]:[Ba(e)]),width:100}];function Va({token:{name:e,token:o=""},onHide:r}){let s=()=>{navigator.clipboard.writeText(o).then(()=>Ke(n(`Copied.
已复制。`)),()=>Ke(n(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(k,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:n(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:o}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:n(`Copy
复制`)}),t("button",{onClick:r,children:n(`Close
关闭`)})]})]})})}function Ua(){let e=le("/v1/tokens",{},{on:["audit"]}),o=x("/v1/secure").data,[r,s]=v(),a=isSecureContext&&o?.pin;return t(j,{title:n(`Tokens
令牌`),actions:a&&!r&&t(E,{action:zr(s)}),children:[o&&!o.secured&&t(k,{tone:"warn",children:[n(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),o&&!a&&t(k,{tone:"info",children:n(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),r&&t(Va,{token:r,onHide:()=>s(void 0)}),t(_e,{label:n(`Tokens
令牌`),list:e,columns:qa(),keyOf:({id:i})=>i,empty:n(`There are no tokens.
没有令牌。`)})]})}function Ha(){return pt.value?Re({to:"administer"})?t(j,{title:n(`Tokens
令牌`),children:t(k,{tone:"info",children:n(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(Ua,{}):t(pe,{})}function Ga(){let[e,o]=v("slack"),r={slack:"Slack",dingtalk:n(`DingTalk
钉钉`),feishu:n(`Feishu
飞书`),wecom:n(`WeCom
企业微信`),email:n(`Email
电子邮件`),pagerduty:"PagerDuty",webhook:"Webhook"};return t(b,{children:[t(fe,{name:"kind",label:n(`Type
类型`),options:Object.entries(r),value:e,onChange:s=>o(s.currentTarget.value)}),e==="email"&&t(b,{children:[t(q,{name:"server",label:n(`Mail server
邮件服务器`),placeholder:"mail.example.com:587",required:!0}),t(q,{name:"from",label:n(`Sender
发件人`),required:!0}),t(q,{name:"to",label:n(`Recipients, separated by commas
收件人（用逗号分隔）`),required:!0}),t(q,{name:"username",label:n(`User name
用户名`)}),t(q,{name:"password",label:n(`Password
密码`),class:"masked"})]}),e==="pagerduty"&&t(q,{name:"routing_key",label:n(`Routing key
路由密钥`),class:"masked",required:!0}),e!=="email"&&e!=="pagerduty"&&t(q,{name:"url",label:n(`Webhook URL
Webhook 地址`),type:"url",required:!0}),["dingtalk","feishu","webhook"].includes(e)&&t(q,{name:"secret",label:n(`Signing secret
签名密钥`),class:"masked"})]})}async function Qa(e,o=U(e,"namespace").trim()){let s=Object.fromEntries(["name","kind","url","secret","routing_key","server","from","username","password"].map(l=>[l,Ie(e,l)])),a={jobs:[],receivers:[{...s,namespace:o,to:Je(e,"to")}]};if(!(await $("POST","/v1/dry-run",a)).receivers?.[0]?.created)throw new ie(n(`A receiver with this name already exists. Choose another name.
已存在同名接收方，请换一个名称。`));await $("PUT","/v1/jobs",a)}var go=e=>({verb:n(`Add a receiver
添加接收方`),icon:"plus",body:t(b,{children:[t("p",{children:n(`The receiver is notified about the problems of all jobs in its namespace.
接收方会收到其命名空间内所有作业的问题通知。`)}),t(q,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0}),e===void 0&&t(xt,{}),t(Ga,{})]}),targets:[{name:"",requires:{to:"apply",namespace:e},perform:o=>Qa(o,e)}]});var rn=({spec:{namespace:e="default",name:o}})=>S({namespace:e,name:o});function Ka(e){let{namespace:o,name:r}=e.spec,s=(l="")=>N(`/v1/receivers/${encodeURIComponent(r)}${l}`,{namespace:o}),a=X(rn(e)),i=async()=>{let{delivered:l,error:c=""}=await $("POST",s("/test"));if(!l)throw new ie(n(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:c}))};return[{verb:n(`Test
测试`),body:t("p",{children:n(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:o},perform:i}]},{verb:n(`Delete
删除`),dangerous:!0,body:t("p",{children:n(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:{to:"apply",namespace:o},perform:()=>$("DELETE",s())}]}]}var Za=({failures:e,withheld:o,messages:r})=>e?"failing":o?"withheld":r>0?"ok":"unused",Xa=()=>[{title:n(`Name
名称`),share:16,cell:e=>t(Tt,{id:rn(e)})},{title:n(`State
状态`),width:110,cell:e=>t(A,{state:Za(e)})},{title:n(`Destination or error
目标地址或错误`),cell:({spec:e,to:o,failures:r,last_error:s,withheld:a})=>t(I,{text:r?s:a??`${e.kind} · ${o}`})},{title:n(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>D(e)},{title:n(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(C,{at:e.sent_at})},{title:n(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>D(e)},{...et(Ka),width:150}],Ya=()=>[{title:n(`Time
时间`),width:180,show:"minor",cell:e=>t(C,{at:e.occurred_at})},{title:n(`Subject
对象`),share:16,cell:e=>e.job?t(Te,{id:S(e)}):t(I,{text:e.subject})},{title:n(`State
状态`),width:110,cell:e=>t(A,{state:e.status})},{title:n(`Event
事件`),width:100,show:"minor",cell:e=>t(I,{text:_(e.event)})},{title:n(`Receiver
接收方`),share:14,cell:e=>t(I,{text:e.receiver??e.to})},{title:n(`Last error
最近的错误`),cell:e=>t(I,{text:e.last_error})},{title:n(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(C,{at:e.status==="pending"?e.next_at:null})}];function ei(){let e={on:["notification","audit"]},o=le("/v1/receivers",ct(),e),r=le("/v1/notifications",ct(),e,"notifications");return t(j,{title:n(`Receivers
接收方`),actions:t(E,{primary:!0,action:go()}),children:[t("p",{class:"description",children:n(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(kt,{}),t(_e,{label:n(`Receivers
接收方`),list:o,columns:Xa(),keyOf:rn,empty:n(`There are no receivers.
没有接收方。`)}),t(L,{title:n(`Undelivered notifications
未送达的通知`),children:t(_e,{label:n(`Undelivered notifications
未送达的通知`),list:r,columns:Ya(),keyOf:({seq:s})=>String(s),empty:n(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}z(["expired","已过期"]);function ti(){let e={job:n(`Job
作业`),labels:n(`Labels
标签`),...!Re({to:"administer"})&&{node:n(`Node
节点`)}},[o,r]=v("job");return t(b,{children:[t(fe,{name:"kind",label:n(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>r(s.currentTarget.value)}),t(q,{name:o,label:e[o]??"",required:!0,autofocus:!0,placeholder:o==="labels"?"team=data, tier=batch":void 0},o),o!=="node"&&t(xt,{})]})}var oi=e=>({namespace:U(e,"namespace").trim(),job:U(e,"job").trim(),labels:Je(e,"labels"),node:U(e,"node").trim()}),ni=()=>({verb:n(`Create a silence
创建静音`),icon:"plus",body:t(b,{children:[t(ti,{}),t($r,{})]}),targets:[{name:"",requires:{to:"operate"},perform:e=>$("POST","/v1/silences",{...oi(e),...Er(e)})}]}),ri=()=>[{title:n(`Subject
对象`),cell:e=>t("strong",{children:t(I,{text:Fr(e)})})},{title:n(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(A,{state:e?"expired":"muted"})},{title:n(`Ends
结束时间`),width:180,cell:e=>t(C,{at:e.ends_at})},{title:n(`Reason
原因`),cell:({reason:e})=>t(I,{text:e})},{title:n(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t(I,{text:e})},{title:n(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>D(e)},{...et(e=>e.ended?[]:[{...Or(e),verb:n(`Expire
结束`)}]),width:100}];function si(){let e=T("ended")!=="",o=le("/v1/silences",{...ct(),ended:e},{on:["audit","notification"],every:1e4});return t(j,{title:n(`Silences
静音`),actions:t(E,{action:ni()}),children:[t("p",{class:"description",children:n(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(kt,{children:t(Ze,{label:n(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>se(Ot({ended:e?null:1}))})}),t(_e,{label:n(`Silences
静音`),list:o,columns:ri(),keyOf:({id:r})=>r,empty:n(`There are no silences.
没有静音。`)})]})}function bo({label:e,text:o,onChange:r,diagnostics:s,reveal:a}){let i=te(null),[l,c]=v(),m=te({label:e,text:o,onChange:r});m.current={label:e,text:o,onChange:r},oe(()=>{let u;return import("./codeview-52VVUJUO.js").then(({CodeView:p})=>{let{label:f,text:h,onChange:y}=m.current,g=y&&(w=>m.current.onChange?.(w));i.current&&c(u=new p(i.current,f,h,g))},()=>c("failed")),()=>u?.destroy()},[]);let d=l==="failed"?void 0:l;return ve(()=>d?.setText(o),[d,o]),oe(()=>d?.mark(s??[]),[d,s]),oe(()=>a&&d?.reveal(a),[d,a]),t(b,{children:[!l&&t(pe,{}),l==="failed"&&t(k,{tone:"bad",children:n(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!d})]})}function Wr(e){let[o,r]=e,s=o===255&&r===254?"utf-16le":o===254&&r===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function qr(e){let o=new Map,r=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?o.set(i,l):s.trim()&&(r||=a+1)}),{values:Object.fromEntries(o),bad:r}}async function yo(e){if(e.size>16777216)throw new ie(n(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let o=Wr(new Uint8Array(await e.arrayBuffer()));if(o===void 0)throw new ie(n(`{name} is not a UTF-8 text file. Save it as UTF-8 and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return o}z(["off","已关闭"]);var ii={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},li=e=>e==="crontab"||e==="systemd",Vr="*";async function ci(e,o){let r=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(r.map(p=>[p,U(e,p).trim()])),l=U(e,"text"),c=l.trim()?[...o,{name:s,text:l}]:o,m=a===Vr?{anywhere:!0}:{node:a},{parts:d,notes:u}=await $("POST","/v1/import",{format:s,files:c,...m,...i});if(d.length>1)throw new ie(n(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:d[0]??"",notes:u}}function sn({name:e,label:o,options:r}){return t("label",{class:"field",children:[o,t("select",{name:e,children:r.map(([s,a])=>t("option",{value:s,children:a},s))})]})}function mi(){let[e,o]=v(""),r=x(N("/v1/nodes",{q:e.trim()})).data,s=(r?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=v(!1);return r?.next_page_token&&!a&&i(!0),t(b,{children:[a&&t("label",{class:"field",children:[n(`Filter by name
按名称筛选`),t("input",{type:"search",autocomplete:"off",value:e,onInput:l=>o(l.currentTarget.value)})]}),t(sn,{name:"node",label:n(`Node
节点`),options:[...s,[Vr,n(`Any node
任意节点`)]]},s.join())]})}function di({format:e}){return t(b,{children:[li(e)&&t(mi,{}),t("label",{class:"field",children:[n(`Time zone
时区`),t("input",{name:"timezone",placeholder:"UTC",autocomplete:"off"})]}),t("label",{class:"field",children:[n(`Default user
用户（条目未指定时）`),t("input",{name:"user",autocomplete:"off"})]}),t("label",{class:"field",children:[n(`Mail server
邮件服务器`),t("input",{name:"smtp",placeholder:"localhost:25",autocomplete:"off"})]}),e==="crontab"&&t(b,{children:[t(sn,{name:"kind",label:n(`Crontab type
crontab 类型`),options:[["",n(`Detect automatically
按内容判断`)],["user",n(`User crontab
用户 crontab`)],["system",n(`System crontab
系统 crontab`)],["anacron","anacron"]]}),t(sn,{name:"cron",label:n(`Cron implementation
cron 程序`),options:[["",n(`Unknown
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function Ur({onImported:e,onClose:o}){let[r,s]=v("crontab"),[a,i]=v([]),[l,c]=v(!1),[m,d]=v({}),u=te(null),p=g=>d({error:H(g).message}),f=g=>{d({}),Promise.all(Array.from(g??[],async w=>({name:w.name,text:await yo(w)}))).then(w=>i(P=>[...P.filter(({name:B})=>!w.some(Q=>Q.name===B)),...w]),p)},h=g=>{g.dataTransfer?.types.includes("Files")&&(g.preventDefault(),g.type==="drop"&&f(g.dataTransfer.files))},y=g=>{g.preventDefault(),d({busy:!0}),ci(new FormData(g.currentTarget),a).then(e).then(o,p)};return t(Qe,{wide:!0,title:n(`Import from another scheduler
从其他调度器导入`),onClose:o,children:t("form",{class:"import",onSubmit:y,onDragOver:h,onDrop:h,children:[t("div",{class:"options",children:[t("label",{class:"field",children:[n(`Format
格式`),t("select",{name:"format",value:r,onChange:g=>s(g.currentTarget.value),children:Object.entries(ii).map(([g,w])=>t("option",{value:g,children:w},g))})]}),t(di,{format:r})]}),t("label",{class:"field",children:[n(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:g=>c(g.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:g})=>t("span",{class:"tag",children:g},g)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:n(`Remove the files
移除文件`)})]}),m.error&&t(k,{tone:"bad",children:m.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>u.current?.click(),children:n(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:u,onChange:({currentTarget:g})=>{f(g.files),g.value=""}}),t("button",{type:"submit",class:"primary",disabled:m.busy===!0||!l&&a.length===0,children:n(`Open in the editor
放入编辑器`)})]})]})})}z(["leader","主节点"]);var ui=400,pi=1e3;async function fi({name:e,text:o,variables:r,shadow:s},a){let{values:i,bad:l}=qr(r);if(l)throw new ie(n(`Line {n} of the variables must have the form NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:l}),400);return $("POST",N("/v1/plan",{namespace:a,with_body:!0}),{files:[{name:e,text:o}],variables:i,shadow:s})}function wo({name:e,text:o,variables:r,shadow:s},a){let[i,l]=v({answered:""}),[c,m]=v(0),d=te({busy:!1,missed:!1,took:0});oe(()=>{let p=0,f=()=>{p=0,m(h=>h+1)};return ir(()=>({on:["job","pool","leader"]}),()=>p||=setTimeout(f,Math.max(pi,ur(d.current.took))))},[]),oe(()=>{if(!i.error||!oo(i.error))return;let p=setTimeout(()=>m(f=>f+1),ht);return()=>clearTimeout(p)},[i]);let u=JSON.stringify([e,o,r,s,a]);return oe(()=>{let p=d.current,h=setTimeout(()=>{if(p.missed=p.busy)return;p.busy=!0;let y=performance.now();fi({name:e,text:o,variables:r,shadow:s},a).then(g=>l({answered:u,plan:g}),g=>l({answered:u,error:H(g)})).finally(()=>{p.busy=!1,p.took=performance.now()-y,p.missed&&m(g=>g+1)})},ui);return()=>clearTimeout(h)},[u,e,o,r,s,a,c]),{...i,request:u}}var qe=100,jt=({jobs:e,pools:o=[],receivers:r=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...o,...r,...s].some(({changed:a})=>a),vo=({created:e,changed:o})=>e?"create":o?"update":"none",ko=({of:e})=>e.length>qe?t(W,{children:n(`and {n} more
另有 {n} 项`,{n:e.length-qe})}):null;function Hr({of:e=[]}){return t(b,{children:e.slice(0,qe).map(o=>t(k,{tone:"warn",children:o},o))})}function Gr({error:e,onReveal:o}){return e.diagnostics.length===0?t(k,{tone:"bad",children:e.message}):t(b,{children:[e.diagnostics.slice(0,qe).map((r,s)=>t(k,{tone:"bad",children:[r.line>0&&t("button",{class:"link place",onClick:()=>o(r),children:[r.file,":",r.line,":",r.column]})," ",t("strong",{lang:"en",children:r.summary}),t("p",{lang:"en",children:r.detail})]},s)),t(ko,{of:e.diagnostics})]})}function hi({job:e,zone:o}){return t("section",{class:"planned",children:[t("h3",{children:[t(A,{state:e.action})," ",t(bt,{id:S(e.job)}),e.paused&&t(A,{state:"paused"}),e.shadow&&t(A,{state:"shadow"})]}),!!e.changes?.length&&t(no,{changes:e.changes}),!!e.next?.length&&t("small",{children:n(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":n(`Due next
即将触发`),children:e.next.map(r=>t("li",{children:t(C,{at:r,zone:o})},r))})]})}function Qr({of:e=[]}){return t(b,{children:e.slice(0,qe).map(o=>t("section",{class:"planned",children:[t("h3",{children:[t(A,{state:vo(o)})," ",n(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:S(o),kind:o.kind})]}),o.attributes&&t("small",{children:o.attributes.join(", ")})]},S(o)))})}function Kr({of:e=[]}){return t(b,{children:e.slice(0,qe).map(({kind:o,namespace:r,name:s="",...a})=>t("section",{class:"planned",children:t("h3",{children:[t(A,{state:vo(a)})," ",o==="calendar"?n(`Calendar {name}
日历 {name}`,{name:S({namespace:r,name:s})}):n(`Defaults for namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:r})]})},`${o} ${r}/${s}`))})}function Zr({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:n(`Import notes
导入说明`)}),e.length===0&&t("p",{class:"muted",children:n(`Everything was converted.
所有内容均已转换。`)}),e.slice(0,qe).map(({file:o,line:r,level:s,message:a},i)=>t("p",{children:[t(A,{state:s})," ",t("span",{class:"mono",children:r?`${o}:${r}`:o})," ",t("span",{lang:"en",children:a})]},i)),t(ko,{of:e})]})}function xo({plan:e}){let o=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,r=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(b,{children:[t(Hr,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:t("h3",{children:[t(A,{state:vo(s)})," ",n(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]})},s.name)),t(Qr,{of:e.receivers}),t(Kr,{of:e.declared}),r.slice(0,qe).map(s=>t(hi,{job:s,zone:o(s)},S(s.job))),t(ko,{of:r}),!jt(e)&&t(W,{children:n(`Nothing would change.
没有任何变更。`)})]})}function Xr({answer:e}){return t("div",{class:"saved",role:"status",children:[t(k,{tone:"info",children:n(`Saved.
已保存。`)}),t(Hr,{of:e.warnings}),t(Qr,{of:e.receivers}),t(Kr,{of:e.declared}),e.items.slice(0,qe).map(o=>t("section",{class:"planned",children:t("h3",{children:[t(A,{state:vo(o)})," ",t(lo,{id:S(o.job)}),o.shadow&&t(A,{state:"shadow"}),t("span",{class:"muted",children:n(`Version {version}
版本 {version}`,{version:String(o.version)})})]})},S(o.job))),t(ko,{of:e.items})]})}var an="(form)";async function ln(e,o){let r=await $("GET",V(e,"",{version:o}));return r.inherits_notify&&r.spec&&(r.spec.notify=r.spec.notify?.filter(({task:s})=>s)),r}var cn=async e=>(await $("POST","/v1/print",{job:e})).text??"";function Yr(e,o){let r=`${e} ${o}`,[s,a]=v({});return oe(()=>{if(!o)return;let i=!1;return ln(e,o).then(({spec:l={}})=>cn(l)).then(l=>i||a({data:l,of:r}),l=>i||a({error:H(l),of:r})),()=>{i=!0}},[e,o,r]),s.of===r?s:{}}function To(e){let o=e?V(e,"/versions"):null,{data:r,of:s}=x(o,{on:["job"],job:e});return s===o&&r?.items||[]}var mn=e=>e.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/,"$1");function Co({versions:e,form:o}){let{file:r="",commit:s}=e.find(a=>a.commit)??e[0]??{};return s?t(k,{tone:"warn",children:n(`This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.
此作业来自 Git（{file}，提交 {commit}）。请在 Git 中修改：下次从 Git 应用时，在此处所做的更改会被覆盖。`,{file:r,commit:mn(s)})}):!o||!r||r===an?null:t(k,{tone:"info",children:n(`This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.
此作业应用自 {file}。表单会保留所有设置，但不保留该文件中的注释和变量。`,{file:r})})}var gi=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`;function es({original:e,version:o,namespace:r}){let s=`draft ${T("job")}`,[a,i]=v(()=>({...Ht("sessionStorage",s)})),[l,c]=v({}),[m,d]=v(),[u,p]=v(),[f,h]=v(!1),y=te(null),g={...e,...a},{plan:w,error:P,request:B,answered:Q}=wo(g,r),ae=Q===B,ee=l.saved?.request===B?l.saved.answer:void 0;ve(()=>Fe("sessionStorage",s,ee?void 0:a),[s,a,ee]);let we=R=>{i(K=>({...K,...R,base:K.base??(R.text===void 0?void 0:o)})),c(K=>({...K,saved:void 0})),d(void 0)},Nt=R=>c({error:H(R).message}),he=Re({to:"apply"}),Uo=ae&&w!==void 0&&jt(w)&&!l.busy&&!ee,$t=async()=>{c({busy:!0});let R=w?.jobs.flatMap(({job:de})=>o&&S(de)===T("job")?[{job:de,version:o}]:[]),K=await $("PUT",N("/v1/jobs",{namespace:r}),{...w?.apply,expect:R});c({saved:{request:B,answer:K}}),i(de=>({...de,base:K.items.find(({job:nt})=>S(nt)===T("job"))?.version??de.base})),Zt()},zt=R=>{let K=R.files?.[0];K&&yo(K).then(de=>we({name:K.name,text:de,notes:void 0}),de=>d(H(de).message)),R.value=""},Wt=t(b,{children:[g.text!==e.text&&!ee&&t("button",{onClick:()=>i({}),children:n(`Discard changes
放弃修改`)}),t("button",{onClick:()=>y.current?.click(),children:n(`Open a file
打开文件`)}),t("button",{"aria-disabled":he!=="",title:he||void 0,onClick:()=>h(!he),children:n(`Import
导入`)}),f&&t(Ur,{onImported:we,onClose:()=>h(!1)}),t("input",{type:"file",hidden:!0,ref:y,onChange:R=>zt(R.currentTarget)})]}),Ho=t(b,{children:[t("label",{class:"shadow-mode",title:n(`New jobs record their scheduled times, but start no runs until you release them.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:g.shadow??!1,onChange:R=>we({shadow:R.currentTarget.checked})}),n(`Shadow mode
影子模式`)]}),t(to,{class:"primary save",off:!Uo,denied:he,onClick:()=>{$t().catch(Nt)},children:n(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t(L,{title:g.name,actions:Wt,children:[t(bo,{label:n(`Job file
作业文件`),text:g.text,onChange:R=>we({text:R}),diagnostics:ae?P?.diagnostics.filter(({file:R})=>R===g.name):void 0,reveal:u}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[n(`Namespace
命名空间`),t("input",{value:T("ns"),placeholder:r,onInput:R=>je({ns:R.currentTarget.value})})]}),t("label",{class:"field",children:[n(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:g.variables,onInput:R=>we({variables:R.currentTarget.value})})]})]})]}),t(L,{title:n(`Planned changes
保存后的效果`),actions:Ho,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":n(`Planned changes
保存后的效果`),"aria-busy":!ae,children:[a.base!==void 0&&o!==void 0&&o>a.base&&t(k,{tone:"warn",children:n(`You started editing version {base}. Saving will replace version {version}, which was applied after that.
您的修改基于版本 {base}。保存将覆盖此后应用的版本 {version}。`,{base:String(a.base),version:String(o)})}),Ko.value&&t(k,{tone:"warn",children:Ko.value}),l.error&&t(k,{tone:"bad",children:l.error}),m&&t(k,{tone:"bad",children:m}),ee&&t(Xr,{answer:ee}),he&&t(k,{tone:"info",children:he}),P&&!he&&t(Gr,{error:P,onReveal:R=>p({...R})}),a.notes&&t(Zr,{of:a.notes}),w&&!ee&&t(xo,{plan:w})]})})]})}var bi=({form:e,text:o,verified:r})=>e==="json"||!r&&/\b(var|local)[.[]|\bfile\(/.test(o);function yi({job:e,source:o,namespace:r}){let s=bi(o)&&T("form")!=="hcl",a=Yr(e,s?o.version:0),{name:i}=Oe(e);return t(b,{children:[s&&o.form==="hcl"&&t(k,{tone:"info",children:[n(`The job's file uses variables or other files, so the editor shows their values.
此作业的文件使用了变量或其他文件，因此编辑器显示的是它们的值。`)," ",t("a",{href:F({form:"hcl"}),children:n(`Edit the original source
编辑应用时的原文`)})]}),t(M,{of:s?a:{data:o.text},children:l=>t(es,{version:o.version,original:{name:`${i}.${s?"hcl":o.form}`,text:l,variables:""},namespace:r})})]})}function wi(){let e=T("job"),o=e?V(e,"/source"):null,r=x(o,{on:["job"],job:e}),s=To(e),a=T("ns").trim()||(e?Oe(e).namespace:Yt()),i=t("a",{class:"button",href:N("/ui/edit",{job:e}),children:n(`Use the form
使用表单`)});return t(j,{title:n(`Apply
应用`),actions:i,fill:!0,children:[t(Co,{versions:s}),lt.value?e?t(M,{of:r.error||r.of===o?r:{},children:l=>t(yi,{job:e,source:l,namespace:a},[lt.value,e].join())}):t(es,{original:{name:"jobs.hcl",text:gi,variables:""},namespace:a},lt.value):t(pe,{})]})}function dn({of:{principal:e,kind:o,claimed:r,address:s}}){let a=[e&&_(o),r&&n(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??_(o)} · ${a}`,children:[e??_(o)," ",t("small",{children:a})]})}var vi=()=>[{title:n(`Time
时间`),width:ne,cell:e=>t(C,{at:e.time})},{title:n(`Change
操作`),width:160,cell:e=>_(e.command)},{title:n(`Subject
对象`),cell:({subject:e})=>t(I,{text:e})},{title:n(`By
操作者`),cell:e=>t(dn,{of:e})}];function ki(){let e={subject:T("subject").trim(),principal:T("principal").trim()},o=le("/v1/audit",e,{on:["audit"]});return t(j,{title:n(`Audit
审计`),fill:!0,children:[t(xe,{children:[t(We,{name:"subject",label:n(`Filter by subject
按对象筛选`),main:!0}),t(We,{name:"principal",label:n(`Exact user
操作者（全名）`)})]}),t(re,{of:o}),t(J,{main:!0,label:n(`Audit
审计`),columns:vi(),rows:o.rows,outdated:o.outdated,keyOf:({seq:r})=>String(r),onRange:o.onRange,empty:!o.error&&n(`No change matches the filter.
没有符合条件的操作。`)}),t(vt,{list:o})]})}var xi=.85;function Ce({used:e,limit:o,text:r}){let s=o>0?Math.min(e/o,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=xi?"warn":"busy",style:{width:`${s*100}%`}})}),r??`${D(e)} / ${D(o)}`]})}function Dt(e){let o=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),r=e/1024**o;return`${r.toFixed(o>0&&r<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][o]??""}`}var un=(e=0)=>`${Math.round(e*100)}%`,Ti=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${n(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min,max:e.max})}`;function Ci({steps:e}){return t("span",{class:"spaced",children:e.map(({request:o,state:r,name:s,error:a})=>t("span",{title:a,children:t(A,{state:r,children:[s,_(r),a].filter(Boolean).join(" · ")})},o))})}var Si=()=>[{title:n(`Time
时间`),width:ne,cell:({at:e})=>t(C,{at:e})},{title:n(`Decision
决策`),width:190,cell:({kind:e,nodes:o,want:r})=>`${e==="up"?n(`Scale up
扩容`):n(`Scale down
缩容`)} ${o} → ${r}`},{title:n(`Load
负载`),width:80,show:"minor",cell:({load:e})=>un(e)},{title:n(`Reason
原因`),cell:({reason:e})=>t(I,{text:e})},{title:n(`Steps
步骤`),cell:Ci}];function _i({events:e}){let o=e.flatMap(({steps:r})=>r.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return o===""?null:t(k,{tone:"bad",children:[n(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在供应方释放它们，然后执行：`,{requests:o})," ",t("code",{children:"rota autoscale resume"})]})}function Pi({settings:e}){let o=x("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,r=s=>o?o.servers[s]+o.workers[s]:0;return t("div",{class:"card padded",children:t(me,{rows:[[n(`Provider
提供方`),e.provider?_(e.provider):n(`off
已关闭`)],[n(`Nodes ready
就绪节点`),o&&String(r("ready_for_jobs"))],[n(`Load
负载`),o&&t(Ce,{used:r("load"),limit:r("capacity")})],[n(`Limits
范围`),e.provider&&n(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[n(`Limits by time of day
分时段范围`),e.hours?.map(Ti).join(" · ")],[n(`New nodes per hour
每小时最多新增`),e.max_per_hour],[n(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[n(`Scale up above
扩容阈值`),e.provider&&un(e.scale_up_at)],[n(`Scale down below
缩容阈值`),e.provider&&un(e.scale_down_at)],[n(`Window
观察窗口`),e.provider&&ze(e.window)],[n(`Scale-up cooldown
扩容冷却`),e.provider&&ze(e.up_cooldown)],[n(`Scale-down cooldown
缩容冷却`),e.provider&&ze(e.down_cooldown)]]})})}function Ri(){let e=x("/v1/autoscale",{on:["node","audit"],every:5e3});return t(j,{title:n(`Autoscaling
自动伸缩`),children:t(M,{of:e,children:({settings:o,events:r})=>t(b,{children:[t(_i,{events:r}),t(Pi,{settings:o}),t(L,{title:n(`Decisions
决策`),children:o.provider||r.length>0?t(J,{label:n(`Decisions
决策`),columns:Si(),rows:r,keyOf:({index:s})=>String(s),empty:n(`None yet.
暂无。`)}):t(W,{children:[t("p",{children:n(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}z(["off","已关闭"]);var pn=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],Ai=["UTC",...Intl.supportedValuesOf("timeZone")];function Li({dst:e}){if(!e)return null;let o=e==="gap"?n(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):n(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:o,children:[t(A,{state:"late",children:_(e)}),o]})}var Ni=e=>[{title:n(`Due
计划时间`),width:ne,cell:({time:o})=>t(C,{at:o,zone:e})},{title:e,width:230,show:"minor",cell:({time:o})=>t("span",{class:"mono local",children:o})},{title:n(`From now
距现在`),width:130,cell:({time:o})=>t(gt,{at:o})},{title:n(`Daylight saving
夏令时`),cell:Li}];function fn({name:e,label:o,placeholder:r,list:s}){return t("label",{class:"field",children:[o,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:T(e),placeholder:r,spellcheck:!1,autocomplete:"off",onInput:a=>je({[e]:a.currentTarget.value})})]})}function $i(){let e=T("expr").trim()||pn[0],o=T("tz").trim()||"UTC",r=x(N("/v1/cron",{expr:e,tz:o,after:T("after").trim(),lang:ue.value}),{every:1e4});return t(j,{title:n(`Cron
Cron`),zone:G(void 0,o),children:[t("div",{class:"card padded cron",children:[t(fn,{name:"expr",label:n(`Expression
表达式`),placeholder:pn[0]??""}),t(fn,{name:"tz",label:n(`Time zone
时区`),placeholder:o,list:"zones"}),t(fn,{name:"after",label:n(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),t("datalist",{id:"zones",children:Ai.map(s=>t("option",{value:s},s))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:n(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),pn.map(s=>t("a",{class:"tag mono",href:F({expr:s}),children:s},s))]})]}),t(M,{of:r,children:({words:s,timezone:a,times:i})=>t(L,{title:s,class:"cron-times",children:t(J,{label:n(`Due times
计划时间`),columns:Ni(a),rows:i,keyOf:({time:l})=>l,empty:n(`This expression has no future times.
不会再触发。`)})})})]})}z(["leader","主节点"]);function Ei({from:e,until:o,restarted:r}){let s=be(O(o)-O(e)),a=r?n(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):n(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:O(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var Fi=()=>[{title:n(`Time
时间`),width:ne,cell:({at:e,job:o})=>t(C,{at:e,job:o})},{title:n(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>_(e)},{title:n(`Event
事件`),width:130,cell:({state:e})=>t(A,{state:e})},{title:n(`Subject
对象`),share:16,cell:({subject:e,job:o})=>o?t(Te,{id:o}):e?t(Ye,{names:[e]}):t(ye,{})},{title:n(`Details
详情`),cell:({subject:e,job:o,detail:r})=>t(I,{text:[o&&e,r].filter(Boolean).join(" · "),job:o})},{title:n(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(Z,{id:e})}],Oi="draining,maintenance,standby,faulty,down,left";function ji(){let e=x("/v1/outages",{on:["leader"],every:1e4}),o=x("/v1/nodes?role=server&per_page=1000",{on:["node"]}),r=x(`/v1/nodes?role=worker&state=${Oi}&per_page=1000`,{on:["node"]}),s=x("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),a=[e,o,r,s],i=[...rr.value,...e.data?.items.map(Ei)??[],...[o,r].flatMap(({data:c})=>c?.items.map(m=>sr(m,m.set_status))??[]),...s.data?.items.map(c=>ar(c))??[]],l=[...new Map(i.map(c=>[c.id,c])).values()].filter(({kind:c})=>!T("kind")||c===T("kind")).sort((c,m)=>m.at-c.at);return t(j,{title:n(`Events
事件`),fill:!0,children:[t(xe,{children:[t(Ae,{name:"kind",label:n(`Kind
类型`),all:n(`Any kind
所有类型`),words:["leader","node","notification"]}),t("span",{class:"muted",children:n(`The cluster stores periods without a leader, each node's latest status, and undelivered notifications. Other events appear only if this tab has seen them.
集群保留无主时段、各节点最近设置的状态和未送达的通知，其余为本标签页观察到的事件。`)})]}),t(re,{of:a.find(({error:c})=>c)??{}}),t(J,{main:!0,label:n(`Events
事件`),columns:Fi(),rows:a.every(({data:c,error:m})=>c??m)?l:void 0,keyOf:({id:c})=>c,empty:n(`There are no events.
没有事件。`)})]})}var ts=e=>/(?<!\$)\$\{/.test(e),os=e=>/(?<!\$)\$\{expr\./.test(e),ns=e=>e.split("${").join("$${"),rs=e=>e.split("$${").join("${"),Ve=(e=[],o,r)=>e.map((s,a)=>a===o?{...s,...r}:s),Ue=(e=[],o)=>e.filter((r,s)=>s!==o),Ct=(e=[],o,r)=>[...e.filter(s=>s!==o),...r?[o]:[]];function So(e,o=[]){let r=o.length+1;for(;o.some(({name:s})=>s===`${e}${r}`);)r++;return`${e}${r}`}function hn(e,o,r){let s=e.tasks?.[o]?.name,a=l=>l===s?r:l,i=e.tasks?.map(l=>({...l,depends_on:l.depends_on?.flatMap(c=>a(c)??[]),shards:l.shards&&{...l.shards,items_from:a(l.shards.items_from)}}));return{...e,tasks:r===void 0?Ue(i,o):Ve(i,o,{name:r}),output_from:a(e.output_from),notify:e.notify?.filter(({task:l})=>r!==void 0||l!==s).map(l=>({...l,task:a(l.task),params_from:a(l.params_from)}))}}function ss(e,o,r){let s=o==="http";return{driver:o,command:s?void 0:e.command,args:s||o==="shell"?void 0:e.args,env:s?void 0:e.env,user:s?void 0:e.user??r,shell:void 0,http:s?{url:""}:void 0,container:o==="podman"?{image:""}:void 0}}function as({name:e,driver:o,command:r,http:s,container:a}){return!e||!(o==="shell"||o==="exec"?r:s?.url??a?.image??!0)}function is(e,o){let r=new Set(o?.tasks?.map(({command:a})=>a)),s=({driver:a,command:i})=>a==="shell"&&i?.includes(`
`)&&!r.has(i)?i.replace(/\n?$/,`
`):i;return{...e,tasks:e.tasks?.map(a=>({...a,command:s(a)}))}}function gn({add:e=[],mute:o=[]},r,s){return e.includes(s)||r.includes(s)&&!o.includes(s)&&!o.includes("all")}function ls(e=[],o,r,s,a){let i=e.find(m=>m.name===o)??{name:o},l={...i,add:Ct(i.add,s,!1),mute:Ct(i.mute,s,!1)};return gn(l,r,s)!==a&&l[a?"add":"mute"].push(s),(e.includes(i)?e.map(m=>m===i?l:m):[...e,l]).filter(({add:m,mute:d,after_failures:u})=>!!m?.length||!!d?.length||!!u)}function cs(e,o){let r=new Map,s="job";for(let a of e.split(`
`).slice(0,Math.max(0,o))){let i=/^ {2}(\w+) (".*" )?\{$/.exec(a)?.[1];i&&(s=`${i} ${r.get(i)??0}`,r.set(i,(r.get(i)??0)+1))}return s}z(["off","已关闭"]);function Y({label:e,value:o,onChange:r,hint:s,rows:a,wide:i,type:l="text",...c}){let m=Zn(),d={...c,id:m,value:o??"",spellcheck:!1,autocomplete:"off",autocapitalize:"off","aria-describedby":s&&`${m}-hint`,onInput:u=>r(u.currentTarget.value)};return t("div",{class:i??a?"field wide":"field",children:[t("label",{for:m,children:e}),a?t("textarea",{...d,class:"mono",rows:Math.min(20,Math.max(a,d.value.split(`
`).length))}):t("input",{...d,type:l}),s&&t("small",{id:`${m}-hint`,children:s})]})}function He({value:e,onChange:o,hint:r,...s}){let a=e??"",[i]=v(ts(a)),[l]=v(os(a)),c=s.rows??(a.includes(`
`)?1:void 0);if(!i)return t(Y,{...s,rows:c,hint:r,value:rs(a),onChange:d=>o(ns(d))});let m=l?n(`This value contains an expression. Edit it as HCL.
此值包含表达式，请以 HCL 编辑。`):n("In this value, ${…} is replaced when the task starts. Write $${ for the characters themselves.\n此值中的 ${…} 会在任务启动时被替换。如需这些字符本身，请写 $${。");return t(Y,{...s,rows:c,hint:m,readOnly:l,value:a,onChange:o})}function Ge({label:e,name:o,value:r,options:s,onChange:a}){return t("label",{class:"field",children:[e,t("select",{name:o,value:r,onChange:i=>a(i.currentTarget.value),children:Object.entries(r in s?s:{...s,[r]:r}).map(([i,l])=>t("option",{value:i,children:l},i))})]})}function $e({label:e,checked:o=!1,onChange:r}){return t("label",{class:"check",children:[t("input",{type:"checkbox",checked:o,onChange:s=>r(s.currentTarget.checked)}),e]})}function St({label:e,children:o}){return t("div",{class:"field wide",role:"group","aria-label":e,children:[e,t("div",{class:"checks",children:o})]})}var ms=[86400,3600,60,1];function mt({label:e,name:o,value:r,placeholder:s,onChange:a}){let[{amount:i,unit:l},c]=v(()=>{let u=eo(r??"")/1e3,p=u?ms.find(f=>u%f===0)??1:60;return{amount:u?String(u/p):"",unit:p}}),m=(u,p)=>{c({amount:u,unit:p}),a(Number(u)?`${(Number(u)*p).toFixed(3)}s`:void 0)},d=[n(`days
天`),n(`hours
小时`),n(`minutes
分钟`),n(`seconds
秒`)];return t("div",{class:"field",children:[e,t("div",{class:"amount",children:[t("input",{type:"number",name:o,min:0,step:"any","aria-label":e,placeholder:s,value:i,onInput:u=>m(u.currentTarget.value,l)}),t("select",{name:`${o}-unit`,"aria-label":n(`Unit of: {field}
{field}的单位`,{field:e}),value:l,onChange:u=>m(i,Number(u.currentTarget.value)),children:ms.map((u,p)=>t("option",{value:u,children:d[p]},u))})]})]})}function bn({of:e}){return t(b,{children:e.map(({summary:o,detail:r},s)=>t(k,{tone:"bad",children:t("span",{lang:"en",children:r||o})},s))})}function Ee({title:e,problems:o=[],onRemove:r,children:s}){return t("div",{class:"item",role:"group","aria-label":e,children:[s,t(bn,{of:o}),r&&t("button",{type:"button",class:"link remove","aria-label":`${n(`Remove
移除`)} ${e}`,onClick:r,children:n(`Remove
移除`)})]})}function ds({spec:e,change:o,problemsOf:r}){let s=x(N("/v1/receivers",{namespace:e.namespace,per_page:1e3}),{on:["audit"]}),a={failure:n(`A run fails
运行失败`),recovered:n(`The job recovers
作业恢复`),missed:n(`A run is missed
错过运行`),late:n(`A run is late
运行延迟`),success:n(`A run succeeds
运行成功`)},i=({items:l})=>{let c=l.filter(m=>!m.spec.every);return c.length===0?t(W,{children:n(`This namespace has no receivers.
此命名空间没有接收方。`)}):c.map(({spec:{name:m,kind:d,on:u=[]}})=>{let p=e.receivers?.findIndex(f=>f.name===m)??-1;return t(Ee,{title:m,problems:r(`receiver ${p}`),children:t(St,{label:n(`Notify {name} ({kind}) when:
在以下情况通知 {name}（{kind}）：`,{name:m,kind:d}),children:Object.entries(a).map(([f,h])=>t($e,{label:h,checked:gn(e.receivers?.[p]??{},u,f),onChange:y=>o({receivers:ls(e.receivers,m,u,f,y)})},f))})},m)})};return t(L,{title:n(`Alerts
告警`),actions:t(E,{action:go(e.namespace)}),children:t(M,{of:s,children:i})})}function Di(e=""){if(/^\w+$/.test(e))return n(`Scripts read it as {variable}.
脚本中通过 {variable} 读取。`,{variable:`$ROTA_PARAM_${e.toUpperCase()}`})}function us({spec:{params:e=[]},change:o,problemsOf:r}){let s=()=>o({params:[...e,{name:So("param",e),default:""}]}),a={"":n(`Text
文本`),number:n(`Number
数字`),bool:n(`True or false
布尔值`)};return t(L,{title:n(`Parameters
参数`),actions:t("button",{onClick:s,children:n(`Add a parameter
添加参数`)}),children:[e.length===0&&t(W,{children:n(`A parameter is a value that you can set when you start the job.
参数是启动作业时可以设置的值。`)}),e.map((i,l)=>{let c=m=>o({params:Ve(e,l,m)});return t(Ee,{title:`${n(`Parameter
参数`)} ${l+1}`,problems:r(`param ${l}`),onRemove:()=>o({params:Ue(e,l)},!0),children:[t(Y,{label:n(`Parameter name
参数名称`),name:"param",value:i.name,hint:Di(i.name),onChange:m=>c({name:m})}),t(Ge,{label:n(`Type
类型`),name:"type",value:i.type==="string"?"":i.type??"",options:a,onChange:m=>c({type:m})}),!i.required&&t(Y,{label:n(`Default value
默认值`),name:"default",value:i.default,onChange:m=>c({default:m})}),t(Y,{label:n(`Description
描述`),name:"param-description",wide:!0,value:i.description,onChange:m=>c({description:m})}),t($e,{label:n(`Required
必填`),checked:i.required,onChange:m=>c({required:m,default:m?void 0:""})})]},l)})]})}var Ii=100;function ps(e){let o=JSON.stringify(e),[r,s]=v({of:"",text:""});oe(()=>{let m=!1,d=()=>{cn(JSON.parse(o)).then(p=>m||s({of:o,text:p}),p=>{m||(s(f=>({...f,of:o,error:H(p)})),oo(H(p))&&(u=setTimeout(d,ht)))})},u=setTimeout(d,Ii);return()=>{m=!0,clearTimeout(u)}},[o]);let{plan:a,error:i,request:l,answered:c}=wo({name:an,text:r.text,variables:""},"");return r.error?{text:r.text,error:r.error,current:r.of===o}:{text:r.text,plan:a,error:i,current:r.of===o&&c===l}}function fs({spec:{namespace:e="",name:o},reviewed:{text:r,plan:s,error:a,current:i},base:l,blocked:c,onSaved:m,onDiscard:d}){let[u,p]=v({}),f=s?.jobs[0],h=l===0&&f!==void 0&&f.action!=="create",y=c||(h?n(`A job with this name already exists. Choose another name.
已存在同名作业，请换一个名称。`):""),g=async()=>{p({busy:!0}),await $("PUT","/v1/jobs",{...s?.apply,expect:[{job:f?.job??{namespace:e,name:o},version:l}]}),Zt(),m()},w=t(to,{class:"primary save",off:!i||!s||!jt(s)||y!==""||u.busy,denied:Re({to:"apply",namespace:e}),onClick:()=>{g().catch(P=>p({error:H(P).message}))},children:n(`Save
保存`)});return t("div",{class:"stack review",children:[t(L,{title:n(`Planned changes
保存后的效果`),actions:w,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":n(`Planned changes
保存后的效果`),"aria-busy":!i,children:[u.error&&t(k,{tone:"bad",children:u.error}),y&&t(W,{children:y}),!y&&a&&(a.diagnostics.length>0?t(bn,{of:a.diagnostics}):t(k,{tone:"bad",children:a.message})),!y&&s&&t(xo,{plan:s})]})}),t(L,{title:n(`Job file
作业文件`),actions:d&&t("button",{onClick:d,children:n(`Discard changes
放弃修改`)}),children:t("pre",{tabIndex:0,role:"group","aria-label":n(`Job file
作业文件`),children:r})})]})}var _o=["MON","TUE","WED","THU","FRI","SAT","SUN"],Ji=/^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;function hs({cron:e="",every:o,at:r}){let[s,a="0",i="9",l="*",c="*"]=Ji.exec(e)??[],m={time:`${i.padStart(2,"0")}:${a.padStart(2,"0")}`,days:c==="*"?_o.slice(0,5):c.split(","),day:l==="*"?"1":l};return o||r?{...m,repeat:o?"interval":"at"}:!s||l!=="*"&&c!=="*"?{...m,repeat:"cron"}:{...m,repeat:c!=="*"?"weekly":l!=="*"?"monthly":"daily"}}function gs(e,{time:o,days:r,day:s}){let[a=0,i=0]=o.split(":").map(Number),l=e==="monthly"?s:"*",c=e==="weekly"?_o.filter(m=>r.includes(m)).join():"*";return o&&l&&c?`${i} ${a} ${l} * ${c}`:""}var Mi=["UTC",...Intl.supportedValuesOf("timeZone")],yn=()=>({cron:"0 9 * * *",timezone:Intl.DateTimeFormat().resolvedOptions().timeZone});function Bi({spec:e,schedule:{cron:o,timezone:r=e.timezone}}){let s={expr:o,tz:r,n:3,lang:ue.value,job:e.name,namespace:e.namespace},{data:a}=x(o?N("/v1/cron",s):null);return t("p",{class:"wide upcoming",role:"status",children:[a&&t("strong",{children:`${a.words} (${a.timezone})`}),a?.times.map(({time:i})=>t("time",{dateTime:i,children:kr(Date.parse(i),lr(a.timezone))},i))]})}function zi({schedule:e,change:o}){let[{repeat:r,...s},a]=v(()=>hs(e)),i=(c,m=r)=>{a({...s,...c,repeat:m});let d=m==="cron"?e.cron??"":gs(m,{...s,...c}),u={at:void 0,every:void 0,from:void 0,cron:void 0};o(m==="interval"?{...u,every:"1h",day_match:void 0}:{...u,cron:d})},l={daily:n(`Every day
每天`),weekly:n(`Every week
每周`),monthly:n(`Every month
每月`),interval:n(`At an interval
按固定间隔`),cron:n(`Cron expression
Cron 表达式`),...r==="at"&&{at:n(`At fixed times
在指定时间`)}};return t(b,{children:[t(Ge,{label:n(`Repeat
重复`),name:"repeat",value:r,options:l,onChange:c=>i({},c)}),r==="monthly"&&t(Y,{label:n(`Day of the month
每月几号`),name:"day",type:"number",value:s.day,onChange:c=>i({day:c})}),["daily","weekly","monthly"].includes(r)&&t(Y,{label:n(`Time of day
时间`),name:"time",type:"time",value:s.time,onChange:c=>i({time:c})}),r==="interval"&&t(mt,{label:n(`Interval
间隔`),name:"every",value:e.every,onChange:c=>o({every:c})}),r==="cron"&&t(Y,{label:n(`Expression
表达式`),name:"cron",placeholder:"*/15 9-17 * * MON-FRI",value:e.cron,onChange:c=>o({cron:c})}),t(Y,{label:n(`Time zone
时区`),name:"timezone",list:"zones",value:e.timezone,onChange:c=>o({timezone:c})}),r==="weekly"&&t(St,{label:n(`Days of the week
星期`),children:_o.map((c,m)=>t($e,{label:at(`2024-01-0${m+1}`,{weekday:"short"}),checked:s.days.includes(c),onChange:d=>i({days:Ct(s.days,c,d)})},c))})]})}function bs({spec:e,change:o,problemsOf:r}){let{schedules:s=[]}=e,a=t("button",{onClick:()=>o({schedules:[...s,yn()]}),children:n(`Add a schedule
添加计划`)});return t(L,{title:n(`Schedule
计划`),actions:a,children:[s.length===0&&t(W,{children:n(`The job has no schedule.
此作业没有计划。`)}),s.map((i,l)=>t(Ee,{title:`${n(`Schedule
计划`)} ${l+1}`,problems:r(`schedule ${l}`),onRemove:()=>o({schedules:Ue(s,l)},!0),children:[t(zi,{schedule:i,change:c=>o({schedules:Ve(s,l,c)})}),i.cron&&t(Bi,{spec:e,schedule:i})]},l)),t("datalist",{id:"zones",children:Mi.map(i=>t("option",{value:i},i))})]})}function Wi([e,o],r){let s=/^\$\{secrets\.([^}]+)\}$/.exec(o)?.[1];return{name:e,value:s??o,secret:s!==void 0,key:r}}function ys({task:e,change:o}){let[r,s]=v(()=>Object.entries(e.env??{}).map(Wi)),a=l=>{s(l);let c=l.filter(({name:m,value:d,secret:u})=>m&&(d||!u));o({env:Object.fromEntries(c.map(({name:m,value:d,secret:u})=>[m,u?`\${secrets.${d}}`:d]))})},i=()=>s([...r,{name:"",value:"",secret:!1,key:(r.at(-1)?.key??0)+1}]);return t(b,{children:[r.map(({name:l,value:c,secret:m,key:d},u)=>{let p=y=>a(Ve(r,u,y)),f=m?Y:He,h=l!==""&&r.slice(u+1).some(y=>y.name===l);return t("div",{class:"wide row",children:[t(Y,{label:n(`Variable
变量`),name:"env",value:l,hint:h?n(`A later row replaces this variable.
后面的同名变量会覆盖此变量。`):void 0,onChange:y=>p({name:y})}),t(f,{label:m?n(`Name of the secret
机密名称`):n(`Value
值`),name:"env-value",value:c,onChange:y=>p({value:y})}),t($e,{label:n(`From a secret
取自机密`),checked:m,onChange:y=>p({secret:y,value:""})}),t("button",{class:"link",onClick:()=>a(Ue(r,u)),children:n(`Remove
移除`)})]},d)}),t("p",{class:"wide",children:t("button",{class:"link",onClick:i,children:n(`Add an environment variable
添加环境变量`)})})]})}var ws=()=>pt.value?.as?.[0],wn=e=>({name:e,driver:"shell",user:ws()}),Po=({driver:e=""})=>["","shell","exec","podman"].includes(e);function qi({task:{args:e=[]},change:o}){return t(b,{children:[e.map((r,s)=>t("div",{class:"wide row",children:[t(He,{label:n(`Argument {n}
命令行参数 {n}`,{n:s+1}),name:"arg",value:r,onChange:a=>o({args:e.with(s,a)})}),t("button",{class:"link",onClick:()=>o({args:Ue(e,s)},!0),children:n(`Remove
移除`)})]},s)),t("p",{class:"wide",children:t("button",{class:"link",onClick:()=>o({args:[...e,""]}),children:n(`Add an argument
添加命令行参数`)})})]})}function Vi({task:e,change:o}){let{http:r,container:s}=e,a={name:"command",value:e.command,onChange:i=>o({command:i})};if(r){let i=Object.fromEntries(["POST","PUT","PATCH","DELETE","GET"].map(l=>[l,l]));return t(b,{children:[t(Ge,{label:n(`Method
请求方法`),name:"method",value:r.method??"",options:{"":n(`Default
默认`),...i},onChange:l=>o({http:{...r,method:l}})}),t(He,{label:"URL",name:"url",wide:!0,value:r.url,onChange:l=>o({http:{...r,url:l}})}),t(He,{label:n(`Request body
请求体`),name:"body",rows:2,value:r.body,onChange:l=>o({http:{...r,body:l}})})]})}return e.driver==="shell"?t(He,{...a,label:n(`Script
脚本`),rows:3}):Po(e)?t(b,{children:[s&&t(He,{label:n(`Image
镜像`),name:"image",wide:!0,value:s.image,onChange:i=>o({container:{...s,image:i}})}),t(He,{...a,label:n(`Program
程序`),wide:!0}),t(qi,{task:e,change:o})]}):t("p",{class:"wide muted",children:n(`The settings of this type of task can only be edited as HCL.
此类任务的设置只能以 HCL 编辑。`)})}function Ui({task:e,change:o}){let{retry:r}=e,s=a=>o({retry:a?{...r,attempts:Math.trunc(Number(a))}:void 0});return t(b,{children:[t(mt,{label:n(`Timeout
超时`),name:"timeout",value:e.timeout,onChange:a=>o({timeout:a})}),t(Y,{label:n(`Attempts, including the first
尝试次数（含首次）`),name:"attempts",type:"number",value:r?.attempts?.toString(),onChange:s}),(r?.attempts??0)>1&&t(mt,{label:n(`Wait before the first retry
首次重试前等待`),name:"backoff",value:r?.backoff,onChange:a=>o({retry:{...r,backoff:a}})})]})}function Hi({spec:e,change:o,at:r}){let[s,a]=v(e.tasks?.[r]?.name??""),i=m=>m!==""&&!e.tasks?.some((d,u)=>u!==r&&d.name===m),l=m=>{a(m),i(m)&&o(hn(e,r,m))},c=i(s)?void 0:n(`Each task needs its own name. This task is still named {name}.
任务名称不能为空或重复。此任务仍名为 {name}。`,{name:e.tasks?.[r]?.name??""});return t(Y,{label:n(`Task name
任务名称`),name:"task",value:s,hint:c,onChange:l})}function vs({spec:e,change:o,problemsOf:r}){let{tasks:s=[]}=e,a=()=>{let l=s.slice(-1).map(({name:c=""})=>c);o({tasks:[...s,{...wn(So("task",s)),depends_on:l}]})},i={shell:n(`Shell script
Shell 脚本`),exec:n(`Program
程序`),http:n(`HTTP request
HTTP 请求`),podman:n(`Container
容器`)};return t(L,{title:n(`Tasks
任务`),actions:t("button",{onClick:a,children:n(`Add a task
添加任务`)}),children:s.map((l,c)=>{let m=(p,f)=>o({tasks:Ve(s,c,p)},f),d=s.length>1?()=>o(hn(e,c),!0):void 0,u=l.driver||"exec";return t(Ee,{title:`${n(`Task
任务`)} ${c+1}`,problems:r(`task ${c}`),onRemove:d,children:[t(Hi,{spec:e,change:o,at:c}),t(Ge,{label:n(`Type
类型`),name:"driver",value:u,options:u in i?i:{},onChange:p=>m(ss(l,p,ws()))}),Po(l)&&t(Y,{label:n(`Run as user
运行用户`),name:"user",value:l.user,onChange:p=>m({user:p})}),t(Vi,{task:l,change:m},u),Po(l)&&t(ys,{task:l,change:m}),s.length>1&&t(St,{label:n(`Starts after
在这些任务之后启动`),children:s.map(({name:p=""},f)=>f!==c&&t($e,{label:p,checked:l.depends_on?.includes(p),onChange:h=>m({depends_on:Ct(l.depends_on,p,h)})},f))}),(Po(l)||l.http)&&t(Ui,{task:l,change:m})]},c)})})}var Gi=50,Qi=({tasks:e=[]})=>e.length<=Gi&&e.every(({shards:o})=>o?.range?.every(Number.isSafeInteger)??!0);function Ki({spec:e,change:o,problemsOf:r,isNew:s}){let a={"":n(`Default: skip a scheduled run
默认：跳过计划的运行`),forbid:n(`Skip the new run
跳过新的运行`),queue:n(`Start the new run afterwards
等它结束后再运行`),replace:n(`Stop the earlier run
停止上次运行`),allow:n(`Run both
同时运行`)},i={rows:e.description?.includes(`
`)?1:void 0,value:e.description};return t(L,{title:n(`Job
作业`),children:t(Ee,{title:n(`Job
作业`),problems:r("job"),children:[t(Y,{label:n(`Name
名称`),name:"name",readOnly:!s,value:e.name,onChange:l=>o({name:l})}),t(Y,{label:n(`Namespace
命名空间`),name:"namespace",readOnly:!s,value:e.namespace,onChange:l=>o({namespace:l})}),t(Y,{...i,label:n(`Description
描述`),name:"description",wide:!0,onChange:l=>o({description:l})}),t(Ge,{label:n(`If a run is still active
上次运行尚未结束时`),name:"overlap",value:e.overlap??"",options:a,onChange:l=>o({overlap:l})}),t(mt,{label:n(`Timeout of a whole run
整次运行的超时`),name:"run-timeout",value:e.timeout,onChange:l=>o({timeout:l})})]})})}function Zi({job:e,original:o,reload:r}){let s=`form ${e}`,[a,i]=v(()=>Ht("sessionStorage",s)),[l,c]=v(0);ve(()=>Fe("sessionStorage",s,a),[s,a]);let{spec:m,base:d}=a??o,u=ps(is(m,o.spec)),p=To(e),[f]=p,h=f!==void 0&&(f.version>d||!!f.deleted_at),y=!m.name||(m.tasks?.some(as)??!0),g=u.current&&!y?u.error?.diagnostics??[]:[],w={spec:m,change:(ae,ee)=>{i((we=o)=>({...we,spec:{...we.spec,...ae}})),ee&&c(l+1)},problemsOf:ae=>g.filter(({line:ee})=>ee>0&&cs(u.text,ee)===ae)},P=()=>{Fe("sessionStorage",s,void 0),r()},B=()=>{Fe("sessionStorage",s,void 0),Ke(n(`Saved.
已保存。`)),se(Se(S(u.plan?.jobs[0]?.job??{namespace:"",name:""})))},Q=h?n(`The job was changed or deleted after you opened it, so this form cannot be saved.
打开表单后，此作业已被修改或删除，因此无法保存。`):"";return t(b,{children:[t(Co,{versions:p,form:!0}),h&&t(k,{tone:"bad",children:[Q," ",t("button",{class:"link",onClick:P,children:n(`Discard my changes and reload
放弃我的更改并重新加载`)})]}),t("div",{class:"columns uneven job-form",children:[t("div",{class:"stack",children:[t(Ki,{...w,isNew:d===0}),t(bs,{...w}),t(vs,{...w}),t(us,{...w}),t(ds,{...w})]},l),t(fs,{spec:m,reviewed:u,base:d,blocked:Q||(y?n(`Enter a name for the job, and the work of each task.
请填写作业名称和每个任务要执行的内容。`):""),onSaved:B,onDiscard:a&&P})]})]})}function Xi({job:e,reload:o}){let[r,s]=v({});return oe(()=>{if(!e){s({data:{base:0,spec:{namespace:Yt(),schedules:[yn()],tasks:[wn("main")]}}});return}ln(e).then(({spec:a={},version:i})=>s({data:{spec:a,base:i}}),a=>s({error:H(a)}))},[e]),t(M,{of:r,children:a=>Qi(a.spec)?t(Zi,{job:e,original:a,reload:o}):t(k,{tone:"info",children:n(`This job is too large for the form. Edit it as HCL.
此作业太大，无法使用表单。请以 HCL 编辑。`)})})}function Yi(){let e=T("job"),[o,r]=v(0),s=t("a",{class:"button",href:N("/ui/apply",{job:e}),children:n(`Edit as HCL
以 HCL 编辑`)});return t(j,{title:e?n(`Edit {job}
编辑 {job}`,{job:X(e)}):n(`New job
新建作业`),actions:s,children:lt.value?t(Xi,{job:e,reload:()=>r(o+1)},[lt.value,e,o].join()):t(pe,{})})}var el=250;function _t({dryRun:e}){let o=te(null),[r,s]=v(),[a,i]=v(!0);return oe(()=>{let l=o.current?.closest("form");if(!l)return;let[c,m]=[0,0],d=async()=>{let p=m,f=l.checkValidity()?await e(new FormData(l)).catch(h=>t(k,{tone:"warn",children:H(h).message})):n(`Fill in the required fields to see a preview.
填写必填项后显示预览。`);p===m&&(s(f),i(!1))},u=()=>{m++,i(!0),clearTimeout(c),c=setTimeout(()=>{d()},el)};return d(),l.addEventListener("input",u),()=>{clearTimeout(c),l.removeEventListener("input",u)}},[e]),t("div",{class:"preview",ref:o,"aria-live":"polite","aria-busy":a,children:[t("h3",{children:n(`Preview
预览`)}),r]})}var vn=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"],Ro=10;function tl({job:e}){let o=S(e),r=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return t("p",{children:[X(o),": ",t(C,{at:e.first,job:o})," – ",t(C,{at:e.last,job:o})," ",r>0&&n(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:r})," ",co(e.note??"",o)]})}function kn(e){let o=s=>e.reduce((a,i)=>a+i[s],0),r=e.flatMap(s=>s.jobs);return t(b,{children:[t("p",{children:[t("strong",{children:n(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:o("queued")})})," ",o("left_out")>0&&n(`Times left out because they may have run already: {n}.
因可能已运行而略过的时间：{n} 个。`,{n:o("left_out")})]}),r.slice(0,Ro).map((s,a)=>t(tl,{job:s},a)),r.length>Ro&&n(`and {n} more
另有 {n} 项`,{n:r.length-Ro})]})}function xn({queued:e,jobs:o}){if(e===0)throw new ie(o[0]?.note??n(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`))}var xs=({zone:e})=>t(b,{children:[t("div",{class:"columns",children:[t(Yo,{name:"from",label:n(`From
从`),zone:e,required:!0}),t(Yo,{name:"to",label:n(`Until
至`),zone:e,hint:n(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(q,{name:"parallel",type:"number",min:1,placeholder:"1",label:n(`Concurrent runs
并发运行数`),hint:n(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),Ts=(e,o)=>({from:en(e,"from",o),to:en(e,"to",o),parallel:U(e,"parallel")});function Cs(e){let o=S(e),r=G(o),s=e.spec?.params??[],a=(l,c)=>{let m=U(l,"times"),d={...Ts(l,r),again:m==="again",failed:m==="failed",dry_run:c};return $("POST",V(o,"/backfill",d),{params:yr(l,s)})},i=l=>a(l,!1).then(xn);return{verb:n(`Backfill
回填`),icon:"play",body:t(b,{children:[t("p",{children:n(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(xs,{zone:r}),t(fe,{name:"times",label:n(`Times to run
要运行的时间`),options:[["",n(`Times that have had no run
尚未运行的时间`)],["failed",n(`Times whose latest run failed
最近一次运行失败的时间`)],["again",n(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(br,{params:s}),t(_t,{dryRun:async l=>kn([await a(l,!0)])})]}),targets:e.schedules.length>0?[{name:X(o),requires:ro(o),perform:i}]:[]}}var Ss=e=>({verb:n(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:n(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),targets:[{name:X(e),requires:ro(e),perform:()=>$("DELETE",V(e,"/backfill"))}]});function Ao(e,o,r){let s=e.namespace==="*",a=(i,l)=>{let c=Ie(i,"namespace")??e.namespace,m={...e,...Ts(i,r),namespace:c,reason:U(i,"reason"),dry_run:l};return $("POST",N("/v1/heal",m))};return{verb:n(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(b,{children:[t("p",{children:n(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),s&&t(q,{name:"namespace",label:n(`Namespace
命名空间`),defaultValue:Xt("*"),hint:n(`* means all namespaces.
* 表示所有命名空间。`)}),t(xs,{zone:r}),t(fe,{name:"reason",label:n(`Reason
原因`),options:[["",n(`Any reason except calendar and restored
除日历排除和从备份恢复外的所有原因`)],...vn.map(i=>[i,_(i)])]}),t(_t,{dryRun:async i=>kn([await a(i,!0)])})]}),targets:[{name:o,requires:{to:"operate",namespace:s?void 0:e.namespace},perform:i=>a(i,!1).then(xn)}]}}function ks({namespace:e,job:o,reason:r,scheduled_at:s,until:a},i){let l=Ft(O(a??s)+1);return $("POST",N("/v1/heal",{namespace:e,job:o,reason:r,from:s,to:l,dry_run:i}))}function Lo(e){let o=e.filter(s=>s.outcome==="skipped"&&(s.healed??0)<(s.count??1)),r=o.reduce((s,a)=>s+(a.count??1)-(a.healed??0),0);return{verb:n(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(b,{children:[t("p",{children:n(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),o.length>Ro?t("p",{children:n(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:r})}):t(_t,{dryRun:async()=>kn(await Promise.all(o.map(s=>ks(s,!0))))})]}),targets:o.map(s=>({name:`${X(S(s))} ${Be(O(s.scheduled_at),G(S(s)))}`,requires:ro(S(s)),perform:()=>ks(s,!1).then(xn)}))}}function _s({id:e,job:o}){let{namespace:r,name:s}=Oe(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=le(a,{namespace:r},{on:["run","audit"],every:5e3}),l=i.rows?.some(m=>m.queued)||i.data?.next_page_token,c=o&&t(b,{children:[t(E,{action:Cs(o)}),o.schedules.length>0&&t(E,{action:Ao({namespace:r,job:s},X(e),G(e))}),l&&t(E,{action:Ss(e)})]});return t(L,{title:n(`Runs for past times
为过去的时间运行`),actions:c,children:t(_e,{label:n(`Backfills
回填`),list:i,columns:[{title:n(`Due
计划时间`),width:ne,cell:m=>t(C,{at:m.time,job:e})},{title:n(`State
状态`),width:124,cell:m=>t(A,{state:m.queued?"queued":m.result??"started"})},{title:n(`Run
运行`),width:134,cell:m=>t(Z,{id:m.run_id})},{title:n(`Trigger
触发方式`),width:100,show:"minor",cell:m=>_(m.trigger)},{title:n(`Details
详情`),cell:m=>t(I,{text:m.blocked??m.by,job:e})}],keyOf:m=>m.time??"",empty:n(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}var Ls=Fa(Rs(),1);var nl=/[\x00-\x08\x0a-\x1f]/g,As=e=>e.replace(nl,o=>String.fromCharCode(9216+o.charCodeAt(0))),rl=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function ot({text:e}){return e.includes("\x1B[")?t(b,{children:Ls.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:o,fg:r,decorations:s},a)=>t("span",{"data-colour":rl(r),class:s.includes("bold")?"bold":void 0,children:As(o)},a))}):t(b,{children:As(e)})}var sl=e=>e.split(Tr).map((o,r)=>r%2?t(Z,{id:o},r):o),al=/(?<=: |：)(rota .*?)(?=\. [A-Z]|。|\.?$)/s;function Ns({text:e,job:o}){return/^(Last output: |最后输出：)/.test(e)?t(ot,{text:e}):t(b,{children:e.split(al).map((r,s)=>s%2?t("code",{children:r},s):sl(co(r,o)))})}function Pt({why:e,job:o}){return t("div",{class:"explanation",children:e.lines.map((r,s)=>{let{label:a="",cause:i}=e.untranslated?.find(c=>c.line===s)??{},l=i?`${a}：${mo(i)}`:r;return t("p",{children:[t(Ns,{text:l,job:o}),i&&!l.includes(i.text)&&t("small",{class:"muted",lang:"en",children:t(Ns,{text:i.text,job:o})})]},s)})})}var No=(e,o)=>`${e}@${o??""}`;function il({fire:e}){let o=S(e),r={from:e.scheduled_at,to:Ft(O(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=x(V(o,"/times",r));return t(M,{of:s,children:({times:a,count:i})=>t(b,{children:[t(J,{label:n(`Due times
计划时间`),columns:[{title:n(`Due times
计划时间`),cell:l=>t(C,{at:l,job:o})}],rows:a,keyOf:String,empty:n(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:n(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function ll({job:e,at:o}){let r={on:["fire","run"],job:e},s=x(V(e,"/why",{at:o,lang:ue.value}),r),i=x(V(e,"/fires",{from:o,to:Ft(O(o)+1),per_page:10}),r).data?.items.find(l=>O(l.scheduled_at)===O(o));return t(b,{children:[t(me,{rows:[[n(`Job
作业`),t(Te,{id:e})],[n(`Due
计划时间`),t(C,{at:o,job:e})],[n(`Until
至`),i?.until&&t(C,{at:i.until,job:e})],[n(`Run
运行`),i?.run_id&&t(Z,{id:i.run_id})],[n(`Healed by
补跑`),i?.healed_by&&t(Z,{id:i.healed_by})]]}),t(M,{of:s,children:l=>t(Pt,{why:l,job:e})}),i?.until&&t(il,{fire:i}),t("div",{class:"actions",children:i&&t(E,{primary:!0,action:Lo([i])})})]})}function $o(){let[e,o]=T("open").split("@");return!e||!o||!/^\d{4}-/.test(o)||!cr(o,0)?null:t(Qe,{title:n(`A due time of {job}
{job} 的一次计划`,{job:X(e)}),wide:!0,onClose:()=>se(F({open:null})),children:t(ll,{job:e,at:o},T("open"))})}var $s=26,cl=4,ml=["25","50","200"],Eo=e=>`${e.due??""} ${e.run_id??""}`,Sn=(e,o,r)=>o.run_id&&o.cells?ut(o.run_id,{task:r}):F({open:No(e,o.due)});function Rt({started_at:e,ended_at:o,state:r}){return e&&(o??r==="running")?(O(o)||Pe())-O(e):0}function dl(e){let o=e.flatMap(r=>r.state==="succeeded"?Rt(r):[]).sort((r,s)=>r-s);return o[o.length>>1]??0}function Cn(e,o){let{due:r,state:s,reason:a,cause:i,count:l}=o;return[...[Be(O(r),G(e)),_(s||"undecided"),a&&_(a),l>1&&`×${l}`],Rt(o)>0&&be(Rt(o)),i&&Cr(i,e)].filter(Boolean).join(" · ")}function Es({state:e,to:o,label:r,stop:s}){let{tone:a,icon:i}=Me(e);return t("a",{class:`cell ${a}`,href:o,title:r,"aria-label":r,tabIndex:s?0:-1,"data-state":e,children:t(ce,{name:i})})}function ul({id:e,grid:{tasks:o,columns:r}}){let s=r.toReversed(),a=te(null);ve(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=uo(a,o.length,$s),c=Math.max(1,...s.map(Rt)),m=G(e),d=g=>g>0&&t("tr",{"aria-hidden":!0,style:{height:`${g*$s}px`}}),p=(O(s.at(-1)?.due)-O(s[0]?.due))/s.length,[f,h]=p>5*36e5?[5,10]:p>15e3?[11,16]:[11,19],y=(g,w,P)=>{let B=g.state==="skipped",Q=B?tn(g.state,g.reason):g.cells?.[w],ae=`${P}: ${B?Cn(e,g):`${Be(O(g.due),m)} · ${_(Q??"")}`}`;return t("td",{children:Q&&t(Es,{state:Q,to:Sn(e,g,P),label:ae})},Eo(g))};return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":n(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:c>1?be(c):n(`Duration
耗时`)}),s.map(g=>t("td",{title:Cn(e,g),children:t("span",{class:Me(g.state).tone,style:{height:`${Rt(g)/c*100}%`}})},Eo(g)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:n(`Due
计划时间`)}),s.map((g,w)=>t("td",{children:w%cl===0&&t("span",{children:De(O(g.due),m).slice(f,h)})},w))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:n(`Outcome
结果`)}),s.map((g,w)=>t("th",{scope:"col",children:t(Es,{state:tn(g.state,g.reason),to:Sn(e,g),label:Cn(e,g),stop:w===s.length-1})},Eo(g)))]})]}),t("tbody",{children:[d(i),o.slice(i,l).map((g,w)=>t("tr",{children:[t("th",{scope:"row",title:g,children:g}),s.map(P=>y(P,i+w,g))]},g)),d(o.length-l)]})]})})}var Fs={factor:1.5,by:1e3};function pl(e,o){let r=s=>{let a=Rt(s);return a?t("span",{class:"spaced",children:[t(Le,{from:s.started_at,to:s.ended_at}),o>0&&a>o*Fs.factor&&a>o+Fs.by&&t("small",{class:"warn-text",children:n(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/o*10)/10})})]}):t(ye,{})};return[{title:n(`Due
计划时间`),width:ne,cell:s=>t("a",{href:Sn(e,s),children:t(C,{at:s.due,job:e})})},{title:n(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(so,{state:s.state,reason:s.reason}),s.count>1&&`×${D(s.count)}`]})},{title:n(`Duration
耗时`),width:170,cell:r},{title:n(`Cause
原因`),cell:s=>t(yt,{of:s.state==="failed"||s.state==="cancelled"?{failure:s.cause}:s,job:e})}]}function Os({id:e}){let o=Math.min(ke("runs")||50,1e3),r={on:["run","fire","job"],job:e},s=x(V(e,"/grid",{runs:o}),r),a=x(V(e,"/why",{lang:ue.value}),{...r,every:5e3}).data,i=dl(s.data?.columns??[]),l=t(b,{children:[i>0&&t("span",{class:"muted",children:n(`Usually takes {duration}
通常耗时 {duration}`,{duration:be(i)})}),t(Ne,{label:n(`Due times
计划时间`),value:String(o),options:ml.map(c=>[c,c]),onChange:c=>se(F({runs:c}))})]});return t(b,{children:[t(L,{title:n(`Recent due times
最近的计划时间`),actions:l,children:t(M,{of:s,children:c=>c.columns.length===0?t(W,{children:n(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(ul,{id:e,grid:c})})}),!!s.data?.columns.length&&t(J,{label:n(`Due times
计划时间`),columns:pl(e,i),rows:s.data.columns,keyOf:Eo,empty:""}),a&&t(L,{title:n(`Current status
当前情况`),children:t(Pt,{why:a,job:e})}),t($o,{})]})}var It={width:176,height:44},Fo={x:56,y:14},Oo=16,fl=2e4;function _n(e){let o=new Map(e.map(({name:r},s)=>[r,s]));return e.map(({depends_on:r=[]})=>[...new Set(r)].flatMap(s=>o.get(s)??[]))}function Pn(e){let o=e.map(()=>0),r=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(c=>s[c]?.push(l)));let a=r.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])o[l]=Math.max(o[l]??0,(o[i]??0)+1),(r[l]=(r[l]??0)-1)===0&&a.push(l);return o}function hl(e){for(let r of e)r.y=r.sources.reduce((s,a)=>s+a.y,0)/(r.sources.length||1);e.sort((r,s)=>r.y-s.y);let o=[];e.forEach((r,s)=>{let a={first:s,count:1,top:r.y-r.height/2,height:r.height};for(let i;(i=o.at(-1))&&i.top+i.height>a.top;o.pop()){let l=i.count+a.count,c=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:c,height:i.height+a.height}}o.push(a)});for(let r of o){let s=r.top;for(let a of e.slice(r.first,r.first+r.count))a.y=s+a.height/2,s+=a.height}}function Rn(e,o=[]){let r=_n(e),s=Pn(r),a=[],i=[];s.forEach((y,g)=>i[y]=Math.max(i[y]??It.width,o[g]??0));let l=[Oo];for(let y of i)l.push((l.at(-1)??0)+y+Fo.x);let c=(y,g,w)=>{let P={x:l[y]??0,y:0,width:i[y]??0,height:g,sources:w};return(a[y]??=[]).push(P),P},m=s.map(y=>c(y,It.height+Fo.y,[])),d=0,u=r.flatMap((y,g)=>y.map(w=>{let[P=0,B=0]=[s[w],s[g]],Q=[],ae=m.slice(w,w+1);if(d+B-P<=fl)for(let ee=P+1;ee<B;ee++,d++)Q.push(...ae=[c(ee,Fo.y,ae)]);return m[g]?.sources.push(...ae),{from:w,to:g,through:Q}}));a.forEach(hl);let p=a.flat(),f=p.reduce((y,g)=>Math.min(y,g.y-g.height/2),0)-Oo;for(let y of p)y.y-=f;let h=p.reduce((y,g)=>Math.max(y,g.y+g.height/2),0)+Oo;return{places:m,edges:u,width:(l.at(-1)??0)-Fo.x+Oo,height:h}}var Ds=300,js=100,An=e=>e.replace(/\d+/g,"*");function Is(e){let o=_n(e),r=Pn(o),s=Math.ceil((r.reduce((c,m)=>Math.max(c,m),0)+1)/js),a=e.map(({name:c},m)=>`${r[m]??0} ${An(c)}`),i=new Set(a).size<=js?a:r.map(c=>String(Math.floor(c/s))),l=new Map;return i.forEach((c,m)=>{let d=l.get(c)??{members:[],stems:new Set,before:new Set};l.set(c,d),d.members.push(m),d.stems.add(An(e[m]?.name??""));for(let u of o[m]??[])i[u]!==c&&d.before.add(i[u]??"")}),[...l].map(([c,{members:m,stems:d,before:u}])=>{let p=e[m[0]??0]?.name??"",f=m.length===1?p:d.size===1?An(p):`${p}, …`;return{name:c,label:f,members:m,depends_on:[...u]}})}var Nn=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped"];function gl(e){let o=Nn.find(r=>e.some(s=>s.state===r));return o?{state:o,detail:`${D(e.filter(r=>r.state===o).length)} / ${D(e.length)}`}:{detail:n(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var bl=48;function yl(e){let o=document.createElement("canvas").getContext("2d");if(!o)return[];let{fontSize:r,fontFamily:s}=getComputedStyle(document.body);return o.font=`600 ${r} ${s}`,e.map(a=>Math.ceil(o.measureText(a).width)+bl)}function wl(e,o,r){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...o,r]){let c=(s+l.x)/2;i+=`C${c} ${a} ${c} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===r?"m-6 -4l6 4l-6 4":`H${s}`}return i}var At=400,Ln=600;function vl({layout:e,boxAt:o}){let r=te(null),s=Rr(r),[a,i]=v(0),[l,c]=v(0);ve(()=>{let h=r.current;h?.scrollTo(0,(e.places[0]?.y??0)-h.clientHeight/2)},[e]);let m={x:a-At,y:l-At,width:s.width+3*At,height:s.height+3*At},d=(h,y)=>y.x+y.width>=m.x&&h.x<=m.x+m.width&&Math.max(h.y,y.y)>=m.y&&Math.min(h.y,y.y)<=m.y+m.height,[u,p]=[[],[]];for(let{from:h,to:y,through:g}of e.edges){let[w,P]=[e.places[h],e.places[y]];if(!w||!P||!d(w,P))continue;let B=d(w,w)&&d(P,P)?u:p;B.length<Ln&&(B===u||B.length<Ln/10||e.edges.length<Ln)&&B.push(wl(w,g,P))}let f=({currentTarget:h})=>{i(h.scrollLeft-h.scrollLeft%At),c(h.scrollTop-h.scrollTop%At)};return t("div",{class:"graph",ref:r,tabIndex:0,role:"group","aria-label":n(`Graph
依赖图`),onScroll:f,children:t("div",{style:{width:`${e.width}px`,height:`${e.height}px`},children:[t("svg",{"aria-hidden":!0,width:m.width,height:m.height,viewBox:`${m.x} ${m.y} ${m.width} ${m.height}`,style:{left:`${m.x}px`,top:`${m.y}px`},children:t("path",{d:[...u,...p].join("")})}),e.places.map((h,y)=>{if(!d(h,h))return null;let{name:g,state:w,detail:P,note:B,to:Q,group:ae}=o(y),{tone:ee,icon:we}=Me(w??""),Nt={left:`${h.x}px`,top:`${h.y-It.height/2}px`,width:`${h.width}px`,height:`${It.height}px`};return t("a",{href:Q,class:`vertex ${ee} ${ae?"group":""}`,style:Nt,title:B?`${g}: ${B}`:g,"data-state":w,children:[t(ce,{name:we}),t("strong",{children:g}),t("small",{children:[w&&_(w),P].filter(Boolean).join(" · ")})]},y)})]})})}function Js({tasks:e,linkOf:o}){return t(J,{label:n(`Tasks
任务`),tall:!0,columns:[{title:n(`Task
任务`),cell:r=>t("a",{href:o(r),children:r.name})},{title:n(`State
状态`),width:160,cell:({state:r})=>r&&t(A,{state:r})},{title:n(`Depends on
依赖`),cell:({depends_on:r=[]})=>r.slice(0,20).join(", ")+(r.length>20?", …":"")}],rows:e,keyOf:({name:r})=>r,empty:""})}function jo({tasks:e,shape:o,linkOf:r}){let s=e.length>Ds,a=T("graph")==="table"?"table":s&&T("graph")!=="all"?"groups":"all",{groups:i,layout:l}=rt(()=>{let p=a==="groups"?Is(e):void 0;return a==="table"?{groups:p,layout:Rn([])}:{groups:p,layout:Rn(p??e,yl(p?.map(({label:f})=>f)??e.map(({name:f})=>f)))}},[o,a]),c=p=>p.members.flatMap(f=>e[f]??[]),m=p=>{let f=i?.[p];if(f&&f.members.length>1)return{name:f.label,...gl(c(f)),to:F({group:f.name}),group:!0};let h=e[f?.members[0]??p]??{name:""};return{...h,to:r(h),group:!1}},d=i?.find(({name:p})=>p===T("group")),u=[...s?[["groups",n(`Groups
分组`)]]:[],["all",n(`All tasks
全部任务`)],["table",n(`Table
表格`)]];return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t("span",{class:"muted",children:n(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}),t(Ne,{label:n(`Graph
依赖图`),value:a,options:u,onChange:p=>se(F({graph:p,group:null}))})]}),a==="table"?t(Js,{tasks:e,linkOf:r}):t(vl,{layout:l,boxAt:m}),d&&t(Js,{tasks:c(d).sort((p,f)=>Nn.indexOf(p.state??"")-Nn.indexOf(f.state??"")),linkOf:r},d.name)]})}function kl({items:e,state:o,running:r,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:o==="running"?s:void 0;if(!(r>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function $n(e){let{name:o,depends_on:r,state:s,reason:a,shards:i,done:l,started_at:c,ended_at:m}=e,d=kl(e),u=e.items?.find(f=>f.wait)?.waiting_cause;if(d)return{name:o,depends_on:r,state:"waiting",detail:_(d),note:u&&mo(u)};if(s==="skipped")return{name:o,depends_on:r,state:s,detail:a,note:a};let p=c&&m?be(O(m)-O(c)):void 0;return{name:o,depends_on:r,state:s,detail:i>1?`${D(l)} / ${D(i)}`:p}}function Ms({id:e,job:o}){let{namespace:r,name:s}=Oe(e),a=N("/v1/runs",{namespace:r,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=x(o?a:null,{on:["run"],job:e}).data?.items??[],l=T("run")||i[0]?.id,c=x(l?ge(l,"",{brief:!0}):null,y=>({on:["run"],run:l,every:y?.state==="running"?700:void 0})),m=c.data,d=m?.tasks?.map($n),u=new Map(d?.map(y=>[y.name,y])),p=T("run")&&m?m.version:o?.version,f=p===m?.version?d:o?.spec?.tasks.map(({name:y,depends_on:g,driver:w})=>({...u.get(y)??{name:y,detail:w},depends_on:g}));if(!f)return t(W,{children:n(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let h=i.length>0&&t(b,{children:[m&&m.version!==o?.version&&t("span",{class:"muted",children:n(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(m.version)})}),t(Z,{id:m?.id}),t("select",{"aria-label":n(`Run
运行`),value:T("run"),onChange:y=>se(F({run:y.currentTarget.value})),children:[t("option",{value:"",children:n(`Latest run
最近一次运行`)}),i.map(y=>t("option",{value:y.id,children:[Be(O(y.scheduled_at??y.created_at),G(e))," · ",_(y.state)]},y.id))]})]});return t(L,{title:n(`Tasks
任务`),actions:h,children:[t(re,{of:c}),t(jo,{tasks:f,shape:`${p??0} ${f.length}`,linkOf:y=>m&&u.has(y.name)?ut(m.id,{task:y.name}):Se(e,"source")})]})}function xl({id:e,block:o}){let r={expr:o.cron,tz:o.timezone},[s,a]=e.split("/"),i=N("/v1/cron",{...r,namespace:s,job:a,n:1,lang:ue.value}),l=x(o.cron?i:null).data?.words,c=u=>u&&t(C,{at:u,job:e}),m=o.blackout?.map(({cron:u,duration:p,from:f,to:h},y)=>t("div",{children:u?n(`{cron} for {duration}
{cron}，持续{duration}`,{cron:u,duration:ze(p)}):[c(f)," – ",c(h)]},y)),d=o.cron&&t(b,{children:[l," ",t("a",{class:"mono",href:N("/ui/cron",r),children:o.cron})]});return t(me,{rows:[[n(`Cron
Cron`),d],[n(`Every
间隔`),ze(o.every)],[n(`First time
首次时间`),o.from],[n(`Only on
仅限日期`),o.only_on&&[o.only_on,o.otherwise&&`otherwise = ${o.otherwise}`].filter(Boolean).join(", ")],[n(`Specific times
单次时间`),o.at?.length],[n(`Time zone
时区`),o.timezone??"UTC"],[n(`Jitter
随机延迟`),ze(o.jitter)],[n(`Overlap
重叠策略`),o.overlap&&_(o.overlap)],[n(`Start deadline
启动期限`),ze(o.start_deadline)],[n(`From
从`),c(o.not_before)],[n(`Until
至`),c(o.not_after)],[n(`Blackouts
禁止时段`),m]]})}function Tl({id:e,shift:o}){let{kind:r,from:s,to:a,affected:i,times:l,timezone:c}=o,m={from:s,to:a,zone:Zo(c),date:at(De(Date.parse(o.at),c).slice(0,10),{month:"long",day:"numeric"})},d=r==="gap"?l.length>0?n(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):n(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):n(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`);return t("li",{"data-shift":r,children:[t(A,{state:i?"late":"none",children:_(r)}),t("div",{children:[r==="gap"?n(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,m):n(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,m)," ",i?d:n(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(u=>t(C,{at:u,job:e},u))})]})]})}function zs(e){let o=a=>e.reduce((i,l)=>i+(l[a]??0),0),[r,s]=[o("excluded"),o("blackout")-o("excluded")];return[n(`due {n} time|due {n} times
计划 {n} 次`,{n:o("count")}),s>0?n(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",r>0?n(`{n} excluded by the calendar
{n} 次被日历排除`,{n:r}):""].filter(Boolean)}var Ws=e=>[at(e.date,{dateStyle:"full"}),...zs([e])].join(" · "),Bs={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function Cl({calendar:{days:e,changes:o},chosen:r,today:s}){let a=Math.max(...e.map(d=>d.count)),i=Array.from({length:12},(d,u)=>e.filter(({date:p})=>Number(p.slice(5,7))===u+1)),l=Array.from({length:7},(d,u)=>at(`2024-01-0${u+1}`,{weekday:"narrow"})),c=d=>{let u=r&&d.key in Bs?e[e.indexOf(r)+(Bs[d.key]??0)]:void 0;u&&(d.preventDefault(),je({day:u.date}),d.currentTarget.querySelector(`[value="${u.date}"]`)?.focus())},m=(d,u)=>{let p=o.find(({date:y})=>y===d.date),f=[d.count-d.blackout>a/2?"due most":d.count>d.blackout&&"due",d.blackout>0&&"hatched",p&&"shift"],h=Ws(d)+(p?` · ${_(p.kind)}`:"");return t("button",{value:d.date,class:f.filter(Boolean).join(" "),style:u===0?{gridColumnStart:new Date(d.date).getUTCDay()||7}:void 0,title:h,"aria-label":h,"aria-pressed":d===r,"aria-current":d.date===s?"date":void 0,tabIndex:d===r?0:-1,onClick:()=>je({day:d.date}),children:u+1},d.date)};return t("div",{class:"year",onKeyDown:c,children:i.map((d,u)=>t("div",{class:"month",children:[t("h3",{children:d[0]&&at(d[0].date,{month:"long"})}),l.map((p,f)=>t("small",{"aria-hidden":!0,children:p},f)),d.map(m)]},u))})}function Sl({id:e,day:o}){let r=o.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:Ws(o)}),t("span",{class:"spaced",children:[r.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(C,{at:s,job:e})," ",a&&_(i?"calendar":"blackout")]},s)),o.count>r.length&&n(`and {n} more
另有 {n} 项`,{n:o.count-r.length})]})]})}function _l({id:e}){let o=De(Kt.value,G(e)).slice(0,10),r=ke("year")||Number(o.slice(0,4)),s=mr.value==="job"?null:G(),a=x(V(e,"/calendar",{year:r,tz:s}),{on:["job"],job:e,every:36e5}),i=(d,u)=>t("a",{class:"button icon-button",href:F({year:r+d,day:null}),"aria-label":u,title:u,children:t(ce,{name:d<0?"left":"right"})}),l=a.data?.days??[],c=l.find(({date:d})=>d===T("day"))??l.find(({date:d})=>d===o)??l[0],m=t(b,{children:[t("span",{class:"muted",children:[zs(l).join(" · ")," · ",n(`dates in {zone}
按 {zone} 日期`,{zone:Zo(a.data?.timezone??"")})]}),i(-1,n(`Previous year
上一年`)),i(1,n(`Next year
下一年`))]});return t(L,{title:r,actions:m,children:t(M,{of:a,children:d=>t(b,{children:[c&&t(Sl,{id:e,day:c}),t(Cl,{calendar:d,chosen:c,today:o}),t("ul",{class:"legend card-foot","aria-label":n(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",_("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(u=>u.excluded)?n(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):_("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",n(`clock change
时钟调整`)]}),t("li",{children:n(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:d.changes.map(u=>t(Tl,{id:e,shift:u},`${u.at} ${u.timezone}`))}),d.notes?.map(u=>t(k,{tone:"info",children:u},u))]})})})}function qs({id:e,job:o}){let r=o?.spec?.schedules??[];return o?r.length===0?t(W,{children:n(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(b,{children:[r.map((s,a)=>t("div",{class:"card padded",children:t(xl,{id:e,block:s})},a)),t(_l,{id:e})]}):t(W,{children:n(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}function Vs({id:e}){let o=T("form")==="json"?"json":"hcl",r=x(V(e,"/source",{version:ke("version")||null,form:o}),{on:["job"],job:e}),s=r.data,a=[["hcl",n(`Original source
应用时的原文`)],["json",n(`Effective settings
实际生效`)]];return t(L,{title:s?[n(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):n(`Source
源码`),actions:t(Ne,{label:n(`Source
源码`),value:o,options:a,onChange:i=>se(F({form:i}))}),class:"source",children:t(M,{of:r,children:({text:i,verified:l})=>t(b,{children:[!l&&t(k,{tone:"info",children:n(`This source uses variables, so it cannot be compared with the job's effective settings.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(bo,{label:n(`Source
源码`),text:i})]})})})}function Us(e){let o=[],[r,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),c=i.slice(1).replace(/\r$/,"");if(l)a>=0&&o.push({changed:!1}),[r,s,a]=[Number(l[1]),Number(l[2]),o.length];else{if(a<0)continue;i.startsWith("-")?o.push({left:{line:r++,text:c},changed:!0}):i.startsWith("+")?(o[a++]??={changed:!0}).right={line:s++,text:c}:i.startsWith(" ")&&(a=o.push({left:{line:r++,text:c},right:{line:s++,text:c},changed:!1}))}}return o}var En=2e3;function Hs({side:e,change:o}){return t(b,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?o:"absent",children:e?.text})]})}function Pl({diff:e}){let o=Us(e.unified);if(o.length+e.changes.length===0)return t(W,{children:n(`These versions are identical.
两个版本相同。`)});let r=({version:s})=>t(b,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:n(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(b,{children:[t("table",{class:"diff","aria-label":n(`Source
源码`),children:[t("thead",{children:t("tr",{children:[r(e.from),r(e.to)]})}),t("tbody",{children:o.slice(0,En).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t(Hs,{side:s,change:i?"removed":""}),t(Hs,{side:a,change:i?"added":""})]},l))})]}),o.length>En&&t(W,{children:n(`and {n} more
另有 {n} 项`,{n:o.length-En})}),!e.verified&&t(k,{tone:"info",children:n(`The source of a version uses variables, so it cannot be compared with the job's effective settings. The attributes below are the effective settings.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(no,{changes:e.changes})]})}function Rl({id:e,version:o,current:r}){let s=V(e,"/diff",{from:r,to:o}),a=x(s);return a.data&&a.of===s?t(E,{action:vr(e,o,a.data.changes)}):null}function Al({id:e,versions:o,deleted:r}){let[s=0]=o,a=ke("to")||s,i=ke("from")||(o.find(d=>d<a)??a),l=x(V(e,"/diff",{from:i,to:a})),c=(d,u,p)=>t("select",{name:d,"aria-label":u,value:p,onChange:f=>se(F({from:i,to:a,[d]:f.currentTarget.value})),children:o.map(f=>t("option",{value:f,children:n(`Version {version}
版本 {version}`,{version:String(f)})},f))}),m=t(b,{children:[c("from",n(`From
从`),i),"→",c("to",n(`To
到`),a),[...new Set([i,a])].filter(d=>r||d!==s).map(d=>t(Rl,{id:e,version:d,current:s},d))]});return t(L,{title:n(`Changes
变更`),actions:m,children:o.length===1?t(W,{children:n(`This job has only one version.
目前只有一个版本。`)}):t(M,{of:l,children:d=>t(Pl,{diff:d})})})}function Ll({summary:e,rollback_of:o}){return[o&&n(`rollback to version {version}
回滚到版本 {version}`,{version:String(o)}),e].filter(Boolean).join(": ")}var Nl=e=>[{title:n(`Version
版本`),width:160,cell:({version:o,deleted_at:r,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:F({to:o,from:null}),children:n(`Version {version}
版本 {version}`,{version:String(o)})}),r&&t("span",{title:s,children:t(A,{state:"deleted"})})]})},{title:n(`Applied
应用时间`),width:ne,cell:o=>t(C,{at:o.created_at,job:e})},{title:n(`By
操作者`),cell:({by:o})=>o&&t(dn,{of:o})},{title:n(`What changed
变更内容`),cell:o=>t(I,{text:Ll(o),job:e})},{title:n(`File
文件`),show:"minor",width:170,cell:({version:o,file:r})=>t("a",{href:Se(e,"source",{version:o}),title:r,children:r??n(`Source
源码`)})},{title:n(`Commit
提交`),show:"minor",width:160,cell:({commit:o})=>o&&t(I,{text:mn(o)})}];function Gs({id:e,job:o}){let r=x(V(e,"/versions"),{on:["job"],job:e});return t(M,{of:r,children:({items:s})=>t(b,{children:[t(J,{label:n(`Versions
版本`),columns:Nl(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(ke("to")||s[0]?.version),empty:""}),t(Al,{id:e,versions:s.map(({version:a})=>a),deleted:!o})]})})}z(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Schedule","计划"],["Source","源码"],["Versions","版本"]);var Qs=[{name:"history",title:"History",View:Os},{name:"graph",title:"Graph",View:Ms},{name:"schedule",title:"Schedule",View:qs},{name:"backfills",title:"Backfills",View:_s},{name:"versions",title:"Versions",View:Gs},{name:"source",title:"Source",View:Vs}];function $l({id:e,job:o}){let r=i=>i&&t("span",{class:"spaced",children:i.map(l=>t(lo,{id:`${o.namespace}/${l}`},l))}),s=!o.paused&&!o.shadow&&o.next&&t(b,{children:[t(C,{at:o.next,job:e})," · ",t(gt,{at:o.next,job:e})]}),a=o.paused&&t(b,{children:[t(C,{at:o.paused_at,job:e})," ",o.paused_by]});return t(me,{rows:[[n(`Schedule
计划`),(o.schedules.length>0||!(o.after??o.triggers))&&t(Pr,{job:o})],[n(`Triggers
触发器`),o.triggers?.map(_r).join(" · ")],[n(`Next
下次触发`),s],[n(`Delayed run
延迟运行`),o.next_delayed&&t("a",{href:ut(o.next_delayed.id),children:t(C,{at:o.next_delayed.not_before,job:e})})],[n(`Paused
暂停于`),a],[n(`Shadow mode
影子模式`),o.shadow&&n(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[n(`Last success
上次成功`),t(C,{at:o.stats?.last_success_at,job:e})],[n(`Version
版本`),o.version],[Fl(o.after_when),r(o.after)],[n(`Followed by
下游作业`),r(o.followed_by)],[n(`Labels
标签`),o.labels&&t(ft,{of:o.labels,to:i=>N("/ui/jobs",{label:i})})]]})}function El({id:e,tab:o}){let r=x(V(e),{on:["job","run","fire"],job:e}),s=x(r.error?.status===404?V(e,"/versions"):null).data,a=Qs.find(({name:p})=>p===o);if(!a)return t(dr,{});let i=r.data,l=i?[i]:[],{namespace:c,name:m}=Oe(e),d=i&&t(b,{children:[t(E,{primary:!0,action:wr(l),shortcut:"r"}),t(E,{action:i.paused?fr(l):pr(l)}),t(E,{action:hr(l)}),t("a",{class:"button",href:N("/ui/edit",{job:e}),children:[t(ce,{name:"edit"}),n(`Edit
编辑`)]}),t(E,{action:gr(l)})]}),u=i?t(Lr,{job:i}):s&&t(A,{state:"deleted"});return t(j,{title:`${X(e)} · ${n(a.title)}`,heading:t(bt,{id:e}),aside:u,actions:d,zone:G(e),children:[!s&&t(re,{of:r}),s&&t(k,{tone:"warn",children:[n(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",t("a",{href:Se(e,"versions"),children:n(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t($l,{id:e,job:i}),i??s?t(b,{children:[t("nav",{class:"tabs","aria-label":n(`Views of the job
作业视图`),children:[Qs.map(p=>t("a",{href:Se(e,p.name),"aria-current":p===a?"page":void 0,children:n(p.title)},p.name)),t("a",{class:"away",href:N("/ui/timeline",{ns:c,job:m}),children:n(`Timeline
时间线`)}),t("a",{href:er(e),children:n(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!r.error&&t(pe,{})]})}function Fl(e){return e==="any"?n(`Runs after any of
上游作业（任一）`):e==="same_day"?n(`Runs for each day after
上游作业（同一天）`):n(`Runs after
上游作业`)}function Ol(e){let o=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(o)?`"${o.replaceAll('"','""')}"`:o}function Ks(e){return`\uFEFF${e.map(o=>`${o.map(Ol).join()}\r
`).join("")}`}var jl=1e5,Zs=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id"],Dl=e=>[...Zs.map(o=>({count:1,...e})[o]),(e.failure??e.cause)?.text];async function Il(e){let o=[],r;do{let a=await nr(N("/v1/fires",{...e,per_page:1e4,page_token:r}));o.push(...a.items.map(Dl)),r=a.next_page_token}while(r&&o.length<jl);let s=document.createElement("a");s.href=URL.createObjectURL(new Blob([Ks([[...Zs,"cause"],...o])],{type:"text/csv"})),s.download=r?`ledger-newest-${o.length}.csv`:"ledger.csv",s.click(),URL.revokeObjectURL(s.href),r&&Ke(n(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:o.length}))}function Xs({filter:e}){let[o,r]=v(!1);return t("button",{onClick:()=>{o||(r(!0),Il(e).catch(a=>Ke(H(a).message)).finally(()=>r(!1)))},"aria-disabled":o,children:[t(ce,{name:"download"}),o?n(`Loading…
加载中…`):"CSV"]})}var Do=e=>No(S(e),e.scheduled_at);function Jl({outcome:e,result:o,scheduled_at:r,started_at:s}){return!e&&O(r)>Pe()?"committed":o??(e==="ran"&&s?"running":e)}function Ml({fire:e}){return t("span",{class:"spaced",children:[t(so,{state:Jl(e),reason:e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:F({open:Do(e)}),children:["×",D(e.count)]}),!!e.healed&&t(A,{state:"healed"})]})}var Bl=()=>[{title:n(`Due
计划时间`),width:ne,cell:e=>t("a",{href:F({open:Do(e)}),children:t(C,{at:e.scheduled_at,job:S(e)})})},{title:n(`Job
作业`),share:20,cell:e=>t(Te,{id:S(e)})},{title:n(`Outcome
结果`),width:250,cell:e=>t(Ml,{fire:e})},{title:n(`Cause
原因`),cell:e=>t(yt,{of:e,job:S(e)})},{title:n(`Duration
耗时`),width:90,show:"wide",cell:e=>t(Le,{from:e.started_at,to:e.ended_at})},{title:n(`Run
运行`),width:134,show:"minor",cell:e=>t(Z,{id:e.run_id??e.healed_by})}],zl=["succeeded","failed","skipped","cancelled","ran","undecided"],Wl=[...vn,"lost"];function ql(){let{job:e,q:o,label:r}=Xe();return[T("ns").trim(),e,o&&`*${o}*`,...r].filter(Boolean).join(" ")||n(`All jobs
所有作业`)}function Vl(){let e={...Xe(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,T(a)]))},o=le("/v1/fires",e,{on:["fire","run"]}),r=it(o,Do),s=t(b,{children:[t(st,{selection:r,actions:[Lo(r.rows)]}),r.rows.length===0&&t(E,{action:Ao(Xe(),ql(),G())}),t(Xs,{filter:e})]});return t(j,{title:n(`Ledger
台账`),fill:!0,actions:s,children:[t(xe,{children:[t(ao,{}),t(Ae,{name:"outcome",label:n(`Outcome
结果`),all:n(`Any outcome
所有结果`),words:zl}),t(Ae,{name:"reason",label:n(`Reason
原因`),all:n(`Any reason
所有原因`),words:Wl}),t(io,{})]}),t(re,{of:o}),t(J,{main:!0,label:n(`Ledger
台账`),columns:Bl(),rows:o.rows,outdated:o.outdated,keyOf:Do,onRange:o.onRange,selection:r,empty:!o.error&&n(`No due time matches the filter.
没有符合条件的记录。`)}),t(vt,{list:o}),t($o,{})]})}var Fn=["draining","maintenance","standby"],Ys=(e,o)=>e.map(({name:r})=>({name:r,requires:{to:"administer"},perform:s=>$("PUT",Et(r,"/status"),o(s))})),Jt=(e,o=1/0)=>({verb:n(`Drain
排空`),icon:"pause",dangerous:!0,body:t(b,{children:[t("p",{children:n(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(r=>r.status==="ready"&&!r.no_jobs).length>=o&&t(k,{tone:"warn",children:n(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),t(q,{name:"deadline",label:n(`Deadline
截止期限`),placeholder:"30m",hint:n(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Ze,{name:"force",label:n(`Stop running tasks immediately
立即终止运行中的任务`)}),t(fe,{name:"status",label:n(`Node status
显示状态`),options:Fn.map(r=>[r,_(r)])})]}),targets:Ys(e.filter(r=>r.status!=="left"),r=>({status:Fn.find(s=>s===U(r,"status")),deadline:Ie(r,"deadline"),force:r.has("force")}))}),Mt=e=>({verb:n(`Return to service
重新启用`),icon:"play",body:t("p",{children:n(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:Ys(e.filter(o=>[...Fn,"faulty"].includes(o.set_status)),()=>({status:"ready"}))});z(["manual","手动"]);function On({run:e}){return e.delayed_until?t(A,{state:"delayed"}):t(A,{state:e.state==="pending"&&O(e.scheduled_at)>Pe()?"committed":e.state})}var jn=()=>[{title:n(`Run
运行`),width:134,cell:e=>t(Z,{id:e.id})},{title:n(`Job
作业`),share:20,cell:e=>t(Te,{id:S(e)})},{title:n(`State
状态`),width:124,cell:e=>t(On,{run:e})},{title:n(`Due
计划时间`),width:ne,cell:e=>t(C,{at:e.for??e.scheduled_at??(e.trigger==="delayed"?e.not_before:e.created_at),job:S(e)})},{title:n(`Duration
耗时`),width:90,show:"minor",cell:e=>t(Le,{from:e.started_at,to:e.ended_at})},{title:n(`Trigger
触发方式`),width:100,show:"wide",cell:e=>_(e.trigger)},{title:n(`Nodes
节点`),width:140,show:"wide",cell:e=>t(Ye,{names:e.nodes})},{title:n(`Cause
原因`),show:"minor",cell:e=>t(yt,{of:e,job:S(e)})}];function Ul(){let e={...Xe(),...Object.fromEntries(["state","trigger","node","from","to"].map(s=>[s,T(s)]))},o=le("/v1/runs",e,{on:["run"]}),r=it(o,s=>s.id);return t(j,{title:n(`Runs
运行`),fill:!0,actions:t(st,{selection:r,actions:[fo(r.rows),ho(r.rows)]}),children:[t(xe,{children:[t(ao,{}),t(xr,{name:"node",label:n(`Node
节点`)}),t(Ae,{name:"state",label:n(`State
状态`),all:n(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(Ae,{name:"trigger",label:n(`Trigger
触发方式`),all:n(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","heal","backfill"]}),t(io,{})]}),t(re,{of:o}),t(J,{main:!0,label:n(`Runs
运行`),columns:jn(),rows:o.rows,outdated:o.outdated,keyOf:s=>s.id,onRange:o.onRange,selection:r,empty:!o.error&&n(`No run matches the filter.
没有符合条件的运行。`)}),t(vt,{list:o})]})}var Hl=e=>[2,10,50].filter(o=>e>=o).length;function ea(){let e=x("/v1/nodes/rtt",{on:["node"],every:1e4});return t(L,{title:n(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(M,{of:e,children:({nodes:o,rtt_ms:r,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":n(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),o.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:o.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),r[i]?.map((l,c)=>t("td",{class:"ticking","data-shade":l===null||i===c?void 0:Hl(l),children:i===c?"":l?.toFixed(l<10?1:0)??"?"},c))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}var ta=["region","label","version"],na=e=>({region:n(`Region
区域`),label:n(`Label
标签`),version:n(`Version
版本`)})[e];function Gl({by:e,name:o}){return o?e==="version"?t("span",{title:o,children:o}):t("a",{class:"name",href:Ot({region:null,label:null,[e]:o}),title:o,children:o}):t(ye,{})}function oa({by:e,name:o,states:r,n:s}){if(s===0)return t(b,{children:"0"});let a=t(A,{state:r.at(-1)??"",children:D(s)});return e==="version"||!o?a:t("a",{href:Ot({q:null,region:null,label:null,[e]:o,state:r.join()}),children:a})}var Ql=e=>[{title:na(e),cell:({name:o})=>t(Gl,{by:e,name:o})},{title:n(`Ready
就绪`),width:130,cell:({ready:o,nodes:r})=>`${D(o)} / ${D(r)}`},{title:n(`Unreachable
失联`),width:120,cell:({name:o,unreachable:r})=>t(oa,{by:e,name:o,states:["suspect","down"],n:r})},{title:n(`Faulty
故障`),width:100,show:"minor",cell:({name:o,faulty:r})=>t(oa,{by:e,name:o,states:["faulty"],n:r})},{title:n(`Out of service
已停用`),width:110,show:"minor",cell:o=>D(o.out_of_use)},{title:n(`Running
运行中`),width:90,show:"minor",cell:({running:o})=>D(o)},{title:n(`Load
负载`),width:240,cell:({load:o,capacity:r})=>t(Ce,{used:o,limit:r})}];function ra({summary:e}){let o=ta.find(i=>i===T("by"))??"region",r=n(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=ta.map(i=>[i,na(i)]),a=e[`${o}s`];return t(L,{title:r,class:"worker-totals",actions:t(Ne,{label:n(`Group by
分组方式`),value:o,options:s,onChange:i=>je({by:i})}),children:[t(J,{label:r,columns:Ql(o),rows:a,keyOf:({name:i})=>i,empty:n(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(k,{tone:"info",children:n(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}z(["leader","主节点"],["worker","工作节点"]);var Jo={on:["node","leader"],every:1e3},Mo=(e={})=>x(N("/v1/nodes/summary",e),{on:["node"],every:3e3}),Bo=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,Io=e=>e.worker?n(`worker
工作节点`):e.leader?n(`leader
主节点`):e.voter?n(`voter
投票者`):n(`non-voter
无投票权`),Dn=({region:e,zone:o})=>[e,o].filter(Boolean).join(" / ");function In({node:e}){if(!e.lease_until)return t(ye,{});let o=O(e.lease_until)-Pe();return o>0?t("span",{class:"ticking",children:be(o)}):t(A,{state:"down",children:n(`expired
已过期`)})}function Jn({node:e}){let o=eo(e.clock_offset??"");return Number.isNaN(o)?t(ye,{}):t("span",{class:"ticking",children:(o<=-.5?"−":"+")+be(o)})}var Mn=({node:e})=>e.no_jobs?t(b,{children:n(`no jobs
不运行作业`)}):t(Ce,{used:e.load,limit:e.capacity});function sa({total:e=0,available:o=0}){return e?t(Ce,{used:e-o,limit:e,text:`${Math.round((1-o/e)*100)}%`}):t(ye,{})}function Bn({node:{name:e,fault:o,set_status:r,measured:s}}){return!o||r!=="faulty"&&!s?.probe?.error?null:t(k,{tone:"bad",children:n(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:o.reason})})}var aa=()=>[{title:n(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:Yn(e),title:e,children:e})},{title:n(`Status
状态`),width:130,cell:e=>t(A,{state:e.status})},{title:n(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:Io(e)}):Io(e)},{title:n(`Load
负载`),width:180,cell:e=>t(Mn,{node:e})},{title:n(`Running
运行中`),width:80,show:"minor",cell:e=>D(e.running)},{title:n(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(sa,{total:e?.memory_total,available:e?.memory_available})},{title:n(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(sa,{total:e?.disk_total,available:e?.disk_available})},{title:n(`Lease
租约`),width:116,show:"minor",cell:e=>t(In,{node:e})},{title:n(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(Jn,{node:e})},{title:n(`Region
区域`),show:"minor",cell:e=>Dn(e)||t(ye,{})},{title:n(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],Kl=100,Zl=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function Xl({summary:e}){let{q:o,label:r}=Xe(),s={q:o,label:r,region:T("region").trim(),state:T("state")},a=Mo(s).data?.workers,i=N("/v1/nodes",{role:"worker",...s,page_token:T("page"),per_page:Kl}),l=x(i,Jo),c=it(l,({name:u})=>u),m=l.data?.next_page_token,d=l.data?.items.length??0;return t(L,{title:n(`Workers
工作节点`),class:"workers",actions:t(st,{selection:c,actions:[Jt(c.rows,Bo(e)),Mt(c.rows)]}),children:[t(xe,{children:[t(We,{name:"q",label:n(`Filter by name
按名称筛选`),main:!0}),t(We,{name:"region",label:n(`Region
区域`)}),t(We,{name:"label",label:n(`Label: key=value
标签：键=值`)}),t(Ae,{name:"state",label:n(`Status
状态`),all:n(`Any state
所有状态`),words:Zl})]}),t(re,{of:l}),t(J,{label:n(`Workers
工作节点`),columns:aa().filter(({title:u})=>u!==n(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:u})=>u,selection:c,empty:n(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[d>0&&a&&t("span",{children:n(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:d,n:a.nodes+a.left})}),m&&t("a",{href:F({page:m}),children:n(`Next page
下一页`)}),T("page")&&t("a",{href:F({page:null}),children:n(`First page
第一页`)})]})]})}function Yl(){let e=x("/v1/nodes?role=server&per_page=1000",Jo),o=Mo().data,r=it(e,({name:s})=>s);return t(j,{title:n(`Nodes
节点`),actions:t(st,{selection:r,actions:[Jt(r.rows,Bo(o)),Mt(r.rows)]}),children:[t(re,{of:e}),e.data?.items.map(s=>t(Bn,{node:s},s.id)),t(J,{label:n(`Nodes
节点`),columns:aa(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:r,empty:""}),o&&o.workers.nodes+o.workers.left>0&&t(b,{children:[t(ra,{summary:o}),t(Xl,{summary:o})]}),t(ea,{})]})}function ia({total:e,available:o}){return t(Ce,{used:e-o,limit:e,text:`${Dt(e-o)} / ${Dt(e)}`})}var zn=(e=[])=>e.length>0&&e.map(o=>t("div",{children:o},o)),la=({job:e,task:o,node:r,error:s})=>`${e}/${o} · ${s??r}`;function ec({node:{name:e,fault:o,measured:r,quarantined:s}}){let a=x(s?Et(e,"/details"):null,{on:["node","run"]}).data,i=r?.probe;return!o&&!s?null:t("div",{class:"card padded",children:t(me,{rows:[[n(`Failed starts
失败的启动`),zn([...new Set(o?.failed.map(la))])],[n(`Successful starts on other nodes
其他节点上成功的启动`),zn([...new Set(o?.worked?.map(la))])],[n(`Latest probe
最近一次探测`),o&&i?.fault===o.index&&(i.error??_("succeeded"))],[n(`Quarantined tasks
已隔离的任务`),zn(a?.quarantined.map(({job:l,task:c,reason:m})=>`${l}/${c} · ${m}`))]]})})}function tc({node:e}){let o=e.measured,r=e.status_set_at&&t(b,{children:[_(e.set_status)," · ",t(C,{at:e.status_set_at})," ",e.status_set_by]});return t(b,{children:[t("div",{class:"card padded",children:t(me,{rows:[[n(`Load
负载`),t(Mn,{node:e})],[n(`Processors
处理器`),o&&t(Ce,{used:o.average,limit:o.cores,text:`${o.average.toFixed(2)} / ${o.cores}`})],[n(`Memory
内存`),o&&t(ia,{total:o.memory_total,available:o.memory_available})],[n(`Disk
磁盘`),o&&t(ia,{total:o.disk_total,available:o.disk_available})]]})}),t(me,{rows:[[n(`Role
角色`),Io(e)],[n(`Status
状态`),r],[n(`Deadline
截止期限`),e.evict_at&&t(C,{at:e.evict_at})],[n(`Last contact
最近联系`),t(gt,{at:e.last_contact})],[n(`Lease
租约`),t(In,{node:e})],[n(`Clock
时钟偏差`),t(Jn,{node:e})],[n(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:D(e.applied_index)})],[n(`Address
地址`),e.http],[n(`Join token
加入令牌`),e.enrollment?.token],[n(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[n(`Region
区域`),Dn(e)],[n(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[n(`Joined
加入时间`),t(C,{at:e.joined_at})],[n(`Labels
标签`),e.labels&&t(ft,{of:e.labels})]]}),o?.disk_nearly_full&&t(k,{tone:"warn",children:o.output_cut?n(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):n(`The disk is nearly full.
磁盘即将写满。`)}),o?.backup_error&&t(k,{tone:"warn",children:n(`The node's last backup failed: {why}
最近一次备份失败：{why}`,{why:o.backup_error})})]})}function oc({node:e}){let o=x(N("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t(L,{title:n(`Latest runs
最近的运行`),actions:t("a",{href:N("/ui/runs",{node:e}),children:n(`All
全部`)}),children:t(M,{of:o,children:({items:r})=>t(J,{label:n(`Latest runs
最近的运行`),columns:jn(),rows:r,keyOf:({id:s})=>s,empty:n(`None yet.
暂无。`)})})})}function nc({name:e}){let o=x(Et(e,"/details"),Jo),r=Mo().data,s=o.data?.node,a=o.error?.status===404?{data:{}}:o,i=s?[s]:[],l=t(b,{children:[t(E,{primary:!0,action:Mt(i)}),t(E,{action:Jt(i,Bo(r))})]});return t(j,{title:s?.name??e,aside:s&&t(b,{children:[t(A,{state:s.status}),t(Ar,{silence:s.silence})]}),actions:l,children:t(M,{of:a,children:()=>s?t(b,{children:[t(Bn,{node:s}),t(ec,{node:s}),t(tc,{node:s}),t(jr,{node:s.name}),t(oc,{node:s.name})]}):t(k,{tone:"bad",children:n(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}var rc=()=>[{title:n(`Pool
资源池`),cell:({name:e})=>t("strong",{title:e,children:e})},{title:n(`In use
已使用`),cell:({used:e,limit:o})=>t(Ce,{used:e,limit:o})},{title:n(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:o})=>D(Math.max(o-e,0))},{title:n(`Jobs
作业`),width:110,cell:({jobs:e})=>D(e)}];function sc(){let e=x("/v1/pools?per_page=1000",{on:["pool"]});return t(j,{title:n(`Pools
资源池`),fill:!0,children:[t("p",{class:"description",children:n(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(re,{of:e}),t(J,{main:!0,label:n(`Pools
资源池`),columns:rc(),rows:e.data?.items??(e.error&&[]),keyOf:({name:o})=>o,empty:!e.error&&n(`There are no pools. Define one with a pool block in a job file.
还没有资源池。可在作业文件中用 pool 块创建。`)})]})}function ac({outcome:e,signal:o,exit_code:r,error:s="",note:a,late_result:i,idle_timeout:l}){let c=l&&n(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:l}),d=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?o?n(`killed by {signal}
被信号 {signal} 终止`,{signal:o}):n(`exit code {code}
退出码 {code}`,{code:String(r)}):s,u=i&&!i.counted?n(`its node reported later: {outcome}
所在节点事后报告：{outcome}`,{outcome:_(i.outcome??"")}):"";return[c,d,u,a].filter(Boolean).join("; ")}var ic=e=>!!(e.node||e.started_at);function lc(e,o){let r=e.shards>1||o.name?`${e.name}/${o.name??o.shard}`:e.name,s=o.wait?"waiting":o.state,i=[...o.past??[],...ic(o.attempt)?[o.attempt]:[]].map(m=>{let u=!m.node&&m.outcome==="succeeded"?o.reason:m.outcome?ac(m):o.waiting;return{key:`${e.name} ${o.shard} ${m.number}`,name:r,task:e,shard:o,attempt:m,state:m.outcome??s,why:u?.length?u:m.placed??"",cause:m.outcome?void 0:o.waiting_cause}});if(i.at(-1)?.state===s||o.state!=="pending"&&o.state!=="skipped"&&i.length>0)return i;let c=o.waiting??o.reason??"";return[...i,{key:`${e.name} ${o.shard}`,name:r,task:e,shard:o,state:s,why:c,cause:o.waiting_cause}]}function ca({tasks:e=[]}){return e.flatMap(o=>{let r=(o.left_out??[]).map(i=>{let l=`${o.name}/${i}`;return{key:l,name:l,task:o,state:"skipped",why:n(`no shard: the node was unreachable or faulty when the task started
没有分片：任务启动时该节点无法访问或有故障`)}}),s={key:o.name,name:o.name,task:o,state:o.state,why:o.reason??""};if(!o.items?.length)return[s];let a=o.state==="skipped"&&!o.skipped;return[...o.items.flatMap(i=>lc(o,i)),...r,...a?[s]:[]]})}var Lt=({attempt:e})=>!!(e?.started_at&&e.node);function Wn(e){let o=e.filter(Lt),r=o.find(({shard:s})=>s?.state==="failed")?.shard;return o.findLast(({shard:s})=>s===r)??o.find(({state:s})=>s==="running")??o.at(-1)}function ma(e,o,r="",s=""){let a=e.filter(i=>i.task.name===o&&(r===""||i.shard?.shard===Number(r)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(r===""?Wn(a):a.findLast(Lt))??a.at(-1)}var cc=/[^\r]{1,1000}/gu;function da(e){return e.streams.map(o=>({...o,lines:e.lines.filter(({stream:r})=>r===o.stream)}))}function mc(e){let o=[],r,s=({stream:a,offset:i,time:l,text:c})=>{let m=Math.max(Date.parse(l??"")||0,o.at(-1)?.time??0),d=c.replace(/\r?\n$/,"");(d.length<=1e3&&!d.includes("\r")?[d]:d.match(cc)??[""]).forEach((p,f)=>o.push({stream:a,offset:i,piece:f,time:m,text:p}))};for(let a of e.flatMap(i=>i.lines))r=r?{...r,text:r.text+a.text}:a,a.text.endsWith(`
`)&&(s(r),r=void 0);return r&&s(r),o}function dc(e,{offset:o,first:r,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),c=o>r&&e[1]?.piece===0?1:0,m=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return c<m?e.slice(c,m):e}var zo=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(o){this.streams.clear(),this.sizes.clear(),this.append(o)}append(o){let r=this.streams.size===0;for(let s of da(o)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,ua(i?[...a,s]:[s],"oldest")),r=!0)}r&&this.merge()}prepend(o,r){let s=this.streams.get(o)??[],a=r.flatMap(da),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(o,ua([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let o=this.ranges.map(d=>{let u=this.streams.get(d.stream)??[];return{...d,rows:dc(mc(u),d,u)}}),r=o.filter(({offset:d,first:u})=>d>u).map(({stream:d,rows:u})=>({stream:d,time:u[0]?.time??0})),s=o.filter(({next:d,size:u})=>d<u).map(({stream:d,rows:u})=>({stream:d,time:u.at(-1)?.time??1/0})),[a]=r.sort((d,u)=>u.time-d.time),[i]=s.sort((d,u)=>d.time-u.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,c]=[a?.time??0,i?.time??1/0],m=({time:d})=>l>c||d>=l&&d<=c;this.rows=o.flatMap(({rows:d})=>d.filter(m)).sort((d,u)=>d.time-u.time)}get ranges(){return[...this.streams].map(([o,r])=>({stream:o,offset:r[0]?.offset??0,next:r.at(-1)?.next??0,first:r.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(o)??0}))}get extent(){let o=r=>this.ranges.reduce((s,a)=>s+Math.max(r(a),0),0);return{before:o(r=>r.offset-r.first),behind:o(r=>r.size-r.next),size:o(r=>r.size)}}};function ua(e,o){let r=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(r()>1048576||s()>2e4);)e.splice(o==="oldest"?0:-1,1);return e}var uc=32768,qn=65536,pc=8192,fc=4*qn,Bt=({run:e,...o},r={})=>ge(e,"/logs",{...o,...r}),Wo=class{constructor(o){this.ref=o}ref;buffer=new zo;missing="";tailOnly=!1;async read(o){let r=await Qt(Bt(this.ref,{format:"lines",limit:qn,...o}));return this.missing=r.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=r.headers.get("X-Rota-Log-Source")==="tail",await r.json()}async toEnd(){this.buffer.reset(await this.read({tail:uc}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:o,offset:r,time:s}){let a=o==="both"?{offset:0}:{[`${o}_offset`]:Math.max(r-pc,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(o){if(this.tailOnly||o&&this.buffer.extent.behind>fc)return this.toEnd();let r=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...r,stream:s&&!o?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let o=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!o)return;let{stream:r,offset:s,first:a}=o,i=[];for(let l=Math.max(a,s-qn);l<s;){let c=await this.read({stream:r,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(c),l=Math.max(c.streams[0]?.next??s,l+1),c.lines.length===0)break}this.buffer.prepend(r,i)}};var qo=500,pa=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&");async function fa(e,o,r){let s=[],a={},i={};for(let l=!0;l;){let m=await(await Qt(Bt(e,{grep:pa(o),ignore_case:"true",...a}),{signal:r})).json();if(s.push(...m.lines),s.length>qo)return{lines:s.slice(0,qo),limited:!0};l=!1;for(let{stream:d,next:u,size:p}of m.streams.filter(({stream:f})=>f!=="both"))a[`${d}_offset`]=u,l||=u<Math.min(i[d]??=p,p)}return{lines:s,limited:!1}}function ha(e,o){let r=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=new RegExp(pa(o),"iu").exec(r);if(!s)return[r.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${r.slice(s.index-40,s.index)}`:r.slice(0,s.index),s[0],r.slice(a,a+1e3)]}var hc=250;function ga({attempt:{run:e,task:o,shard:r,attempt:s},text:a,running:i,zone:l,onChoose:c}){let[m,d]=v();if(oe(()=>{let f=new AbortController,h=setTimeout(()=>{fa({run:e,task:o,shard:r,attempt:s},a,f.signal).then(y=>f.signal.aborted||d({text:a,found:y}),y=>f.signal.aborted||d({text:a,error:H(y).message}))},hc);return()=>{clearTimeout(h),f.abort()}},[e,o,r,s,a,i]),m?.text!==a)return t(pe,{});if(!m.found)return t(k,{tone:"bad",children:m.error});let{lines:u,limited:p}=m.found;return t("div",{class:"matches",children:[t("small",{role:"status",children:p?n(`The first {count} matching lines
前 {count} 个匹配的行`,{count:qo}):n(`Matching lines: {count}
匹配的行数：{count}`,{count:u.length})}),u.map(f=>{let[h,y,g]=ha(f.text,a);return t("button",{class:f.stream,onClick:()=>c(f),children:[t("span",{class:"stamp",children:f.time&&De(Date.parse(f.time),l).slice(11,19)}),t("bdi",{children:[t(ot,{text:h}),t("mark",{children:t(ot,{text:y})}),t(ot,{text:g})]})]},`${f.stream} ${f.offset}`)})]})}z(["off","已关闭"]);var dt=18,Vn=100,gc=400;function bc({buffer:e},{loaded:o,complete:r},s){let{behind:a}=e.extent;return s.leap??!o?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!r)?"newer":void 0}function yc(e,o,r){let[s,a]=v({reads:0,loaded:!1,complete:!1}),i=te(!1),l=bc(e,s,o),{running:c,following:m}=o;return oe(()=>{if(!l||i.current)return;let d=async()=>{i.current=!0;let f={loaded:!0,error:void 0,...l!=="older"&&{complete:!c}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(m):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&r()}catch(h){f={error:H(h).message}}i.current=!1,a(h=>({...h,...f,reads:h.reads+1}))},u=l==="newer"&&c&&(m||e.buffer.extent.behind===0),p=setTimeout(()=>{d()},s.error?ht:u?gc:0);return()=>clearTimeout(p)},[e,l,c,m,s,r]),s}var wc=(e,o)=>e.stream===o.stream&&e.offset===o.offset&&e.piece===o.piece,ba=(e,o)=>e.stream===o?.stream&&e.offset===o.offset;function ya({attempt:e,job:o,running:r,title:s,actions:a}){let[i]=v(()=>new Wo(e)),[l,c]=v(!0),[m,d]=v(),[u,p]=v(""),[f,h]=v(),y=te(null),g=te({rows:[],scrolled:0}),[w]=v(()=>()=>{g.current.rows=[],d(void 0)}),{rows:P,extent:B}=i.buffer,{top:Q,bottom:ae,first:ee,last:we}=uo(y,P.length,dt),Nt=l?P.length<Vn:Q<Vn,he=yc(i,{running:r,following:l,nearTop:Nt,nearBottom:ae>P.length-Vn,leap:m},w);!l&&P!==g.current.rows&&(g.current.scrolled=y.current?.scrollTop??0),ve(()=>{let[R,K]=[y.current,g.current];if(!R||K.rows===P&&!l)return;let de=Math.max(Math.floor(K.scrolled/dt),Math.min(2,K.rows.length-1)),nt=K.rows[de],qt=nt?P.findIndex(Go=>wc(Go,nt)):-1,$a=Math.max(P.findIndex(Go=>ba(Go,f))-3,0)*dt;R.scrollTop=l?R.scrollHeight:qt<0?$a:K.scrolled+(qt-de)*dt,g.current={rows:P,scrolled:R.scrollTop},R.dispatchEvent(new Event("scroll"))},[P,l,f]);let Uo=({currentTarget:R})=>{let K=R.scrollHeight-R.scrollTop-R.clientHeight<dt/2;!K&&R.scrollTop<g.current.scrolled&&c(!1),K&&R.scrollTop>g.current.scrolled&&B.behind===0&&c(!0),g.current.scrolled=R.scrollTop},$t=R=>{c(R==="end"),h(typeof R=="object"?R:void 0),d(R)},zt=G(o),Wt=`${e.task}/${e.shard} #${e.attempt}`,Ho=B.before===0&&i.buffer.ranges.some(R=>R.first>0);return t("section",{class:"card log","aria-label":n(`Log of {attempt}
{attempt} 的日志`,{attempt:Wt}),children:[t("div",{class:"card-head",children:[t("h2",{children:s}),t("div",{class:"actions",children:[t("small",{children:Dt(B.size)}),t("input",{type:"search","aria-label":n(`Search the output
搜索输出`),placeholder:n(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:u,onInput:R=>p(R.currentTarget.value)}),t("button",{onClick:()=>$t("start"),children:n(`Start
开头`)}),t("button",{"aria-pressed":l,onClick:()=>$t("end"),children:r?n(`Follow
跟随`):n(`End
末尾`)}),t("a",{class:"button icon-button",href:Vt(Bt(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":n(`Download
下载`),title:n(`Download
下载`),children:t(ce,{name:"download"})}),a]})]}),he.error&&t(k,{tone:"bad",children:he.error}),i.missing&&t(k,{tone:"warn",children:n(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:i.missing})}),Ho&&Q===0&&t(k,{tone:"info",children:n(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),u&&t(ga,{attempt:e,text:u,running:r,zone:zt,onChoose:$t}),t("div",{class:"lines",ref:y,tabIndex:0,role:"group","aria-label":Wt,onScroll:Uo,children:[t("div",{style:{height:`${P.length*dt}px`,paddingTop:`${ee*dt}px`},children:P.slice(ee,we).map(({stream:R,offset:K,piece:de,time:nt,text:qt})=>t("div",{class:R,"aria-current":ba({stream:R,offset:K},f)||void 0,children:[t("span",{class:"stamp",children:nt>0&&de===0&&De(nt,zt).slice(11,19)}),t("bdi",{children:t(ot,{text:qt})})]},`${R} ${K} ${de}`))}),!he.loaded&&!he.error&&t(pe,{}),he.loaded&&P.length===0&&t(W,{children:r?n(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):n(`There is no output.
没有输出。`)})]})]})}var Un=4;function wa(e){let o=Gt("task").slice(0,Un).flatMap((r,s)=>ma(e,r,Gt("shard")[s],Gt("attempt")[s])??[]);return o.length>0?[...new Set(o)]:[Wn(e)??[]].flat()}function Vo(e){let o=e.length>1?e.filter(r=>r.attempt):e;return F({task:o.map(({task:r})=>r.name),shard:o.flatMap(({shard:r})=>r?String(r.shard):[]),attempt:o.flatMap(({attempt:r})=>r?String(r.number):[])})}function vc({run:e,one:o,others:r}){let{task:s,shard:a,attempt:i,name:l,state:c}=o,m=t(b,{children:[t("span",{class:"clip",children:[l," ",i&&`#${i.number}`]}),t(A,{state:c})]}),d=r.length>0&&t("a",{class:"button icon-button",href:Vo(r),"aria-label":n(`Close
关闭`),title:n(`Close
关闭`),children:t(ce,{name:"cross"})});if(!a||!i||!Lt(o))return t(L,{title:m,actions:d,children:t(W,{children:[t("p",{children:s.wait_driver?n(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):n(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),s.child_run_id&&t("p",{children:[n(`Called run
被调用的运行`)," ",t(Z,{id:s.child_run_id})]}),o.why&&t(I,{cause:o.cause,text:o.why,job:S(e)})]})});let u={run:e.id,task:s.name,shard:a.shard,attempt:i.number};return t(ya,{attempt:u,job:S(e),running:!i.outcome,title:m,actions:d})}function va({run:e,shown:o}){return t("div",{class:"logs",children:o.map(r=>t(vc,{run:e,one:r,others:o.filter(s=>s!==r)},r.key))})}function ka({progress:{percent:e,message:o}}){let r=Math.floor(e);return t("span",{title:o,children:[t("span",{class:"meter",role:"progressbar","aria-label":n(`Reported progress
任务报告的进度`),"aria-valuenow":r,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",r,"% ",o]})}function kc({one:{attempt:e,state:o},span:r}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(Nr(l,r),0),1)*100,[a,i]=[s(O(e.started_at)),s(O(e.ended_at)||r.to)];return t("div",{class:"gantt",children:t("span",{class:Me(o).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function xc({task:e,why:o}){let r=e.state==="waiting"?e.depends_on:void 0;return o||(r?.length?n(`after {job}
在 {job} 之后`,{job:r.slice(0,5).join(", ")+(r.length>5?", …":"")}):"")}var xa=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"}),Hn=100;function Tc(e,o,r){let s=c=>[...new Set(c.flatMap(({attempt:m})=>m?.node||[]))],a=rt(()=>s(e),[e]),i=a.length>Hn?s(e.slice(o,r+1)).slice(0,Hn):a,l=x(i.length>0?N("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:c,name:m})=>[c,m]))}function Ta({run:e,tries:o,shown:r}){let[[s,a],i]=v([0,Hn]),l=Ut((f,h)=>i([f,h]),[]),c=Tc(o,s,a),m=rt(()=>o.reduce((f,h)=>Math.min(f,O(h.attempt?.started_at)||1/0),1/0),[o]),d={from:m,to:Math.max(O(e.ended_at)||Kt.value,m+1)},u=m<1/0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:be(d.to-m)})]}),p=[{title:n(`Task
任务`),share:22,cell:f=>t("a",{href:Vo([f]),onClick:xa,title:f.name,"aria-current":r.includes(f)||void 0,children:[f.name," ",f.attempt&&t("span",{class:"muted",children:["#",f.attempt.number]})]})},{title:n(`State
状态`),width:164,cell:({state:f})=>t(A,{state:f})},{title:n(`Node
节点`),width:100,show:"minor",cell:f=>t(Ye,{names:[c.get(f.attempt?.node??"")]})},{title:n(`Timeline
时间线`),show:"minor",head:u||void 0,cell:f=>t(kc,{one:f,span:d})},{title:n(`Duration
耗时`),width:84,show:"minor",cell:({attempt:f})=>f?.outcome&&!f.ended_at?t(ye,{}):t(Le,{from:f?.started_at,to:f?.ended_at})},{title:n(`Details
详情`),cell:f=>{let h=f.attempt===f.shard?.attempt&&!f.shard?.waiting&&f.shard?.progress;if(h)return t(ka,{progress:h});let y=f.attempt===f.shard?.attempt&&f.task.child_run_id,g=xc(f);return t(b,{children:[y&&t(Z,{id:y})," ",(g||!y)&&t(I,{cause:f.cause,text:g,job:S(e)})]})}},{title:n(`Show this log beside the others
并排显示此日志`),head:t(po,{children:n(`Show this log beside the others
并排显示此日志`)}),width:48,cell:f=>Lt(f)&&!r.includes(f)&&t("a",{class:"button icon-button plain pin",onClick:xa,href:Vo([...r.slice(0,Un-1),f]),"aria-label":n(`Show this log beside the others
并排显示此日志`),title:n(`Show this log beside the others
并排显示此日志`),children:t(ce,{name:"split"})})}];return t(J,{label:n(`Attempts
尝试`),tall:!0,columns:p,rows:o,onRange:l,keyOf:({key:f})=>f,isCurrent:f=>r.includes(f),empty:""})}var Ca=20;function Cc({plan:e}){let o=(...r)=>{let s=e.tasks.filter(({action:a})=>r.includes(a)).map(({name:a})=>a);return s.slice(0,Ca).join(", ")+(s.length>Ca?", …":"")};return t(me,{rows:[[n(`Kept
保留`),o("keep")],[n(`Will run
将运行`),o("continue","repeat","add")],[n(`Skipped or removed
跳过或移除`),o("skip","remove")],[n(`New workspace
新工作区`),e.new_workspace]]})}var Sa=e=>t("p",{children:n(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function Gn(e,o){let r=fo(o&&!e.current_version?[]:[e]),s=e.tasks?.filter(({state:c})=>c==="succeeded")??[],a=c=>({update:o,from_tasks:[U(c,"from")].filter(Boolean)}),i=async c=>t(Cc,{plan:await $("POST",ge(e.id,"/retry/plan"),a(c))}),l=c=>$("POST",ge(e.id,"/retry"),a(c));return{...r,verb:o?n(`Retry with the current version
用当前版本重试`):r.verb,body:t(b,{children:[o?Sa(e):r.body,s.length>0&&t(fe,{name:"from",label:n(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",n(`(none)
（无）`)],...s.map(({name:c})=>[c,c])]}),t(_t,{dryRun:i})]}),targets:r.targets.map(c=>({...c,perform:l}))}}var _a=e=>({verb:n(`Continue with the current version
用当前版本继续`),icon:"retry",body:Sa(e),targets:wt(e)&&e.current_version?[on(e,"/update")]:[]});function Pa(e){let o=e.tasks?.filter(a=>a.failed>0)??[],r=async a=>{let i=U(a,"task"),l=o.find(({name:m})=>m===i)?.items,c=Je(a,"shards").map(m=>{let d=/^\d+$/.test(m)?Number(m):l?.find(({name:u})=>u===m)?.shard;if(d===void 0)throw new ie(n(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:i,shard:m}));return d});await $("POST",ge(e.id,`/tasks/${encodeURIComponent(i)}/retry`),{shards:c})},s=o.some(a=>a.shards>1);return{verb:n(`Retry one task
重试单个任务`),icon:"retry",body:t(b,{children:[t("p",{children:n(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)}),t(fe,{name:"task",label:n(`Task
任务`),options:o.map(({name:a})=>[a,a])}),s&&t(q,{name:"shards",label:n(`Shards
分片`),hint:n(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)})]}),targets:o.length>0&&(e.tasks_total>1||s)?[{...on(e,""),perform:r}]:[]}}z(["off","已关闭"]);var Qn=5;function Ra(e,o,r){let s=ge(e.id,`/tasks/${encodeURIComponent(o.task)}/${r?"approve":"reject"}`);return{verb:r?n(`Approve
批准`):n(`Reject
拒绝`),icon:r?"check":"cross",dangerous:!r,body:t(b,{children:[o.wait?.message&&t("p",{children:o.wait.message}),t("label",{class:"field",children:[n(`Comment
备注`),t("input",{name:"comment",maxLength:300,autocomplete:"off"})]})]}),targets:[{name:o.task,requires:{to:"operate",namespace:e.namespace},perform:a=>$("POST",s,{comment:U(a,"comment"),attempt:o.attempt.number})}]}}var Kn=e=>e.items?.find(o=>o.wait);function Aa({run:e}){let o=s=>s.wait?.kind==="approval",r=(e.tasks??[]).flatMap(s=>Kn(s)??[]).sort((s,a)=>Number(o(a))-Number(o(s)));return r.length===0?null:t(k,{tone:"info",children:[r.slice(0,Qn).map(s=>t("p",{class:"spaced wait",children:[t("strong",{children:s.task}),t(I,{cause:s.waiting_cause&&{...s.waiting_cause,task:void 0},text:s.waiting,job:S(e)}),ue.value==="zh"&&s.wait?.message&&t("q",{children:s.wait.message}),s.wait?.run_id&&t(Z,{id:s.wait.run_id}),o(s)&&t(b,{children:[t(E,{primary:!0,action:Ra(e,s,!0)}),t(E,{action:Ra(e,s,!1)})]})]},s.task)),r.length>Qn&&n(`and {n} more
另有 {n} 项`,{n:r.length-Qn})]})}function Sc({run:e}){let o=S(e),r=e.for??e.scheduled_at??(e.trigger==="delayed"&&e.not_before);return t(me,{rows:[[n(`Run
运行`),t("span",{class:"mono",children:e.id})],[n(`Version
版本`),t("a",{href:Se(o,"source",{version:e.version}),children:e.version})],[n(`Trigger
触发方式`),_(e.trigger)],[e.caller?n(`Called by
调用方`):n(`Upstream run
上游运行`),e.upstream_run_id&&t(Z,{id:e.upstream_run_id})],[n(`Due
计划时间`),r&&t(C,{at:r,job:o})],[n(`Time (run.time)
时间（run.time）`),e.run_time&&t(C,{at:e.run_time,job:o})],[n(`Started
开始时间`),t(C,{at:e.started_at,job:o})],[n(`Duration
耗时`),t(Le,{from:e.started_at,to:e.ended_at})],[n(`Tasks finished
已结束任务`),e.tasks_total>1&&`${D(e.tasks_done)} / ${D(e.tasks_total)}`],[n(`Workspace
工作区`),e.workspace_node&&t(Ye,{names:[e.workspace_node]})],[n(`Parameters
参数`),e.params&&t(ft,{of:e.params})]]})}function _c({run:e}){let o=ge(e.id,"/why",{lang:ue.value}),r=x(o,{on:["run"],run:e.id,every:wt(e)?2e3:void 0}).data;if(!r?.cause||wt(e)&&e.tasks?.some(i=>i.name===r.cause?.task&&Kn(i)))return null;let s=e.state==="succeeded"&&r.cause.kind!=="slow",a=ue.value==="zh"&&!r.untranslated?.some(({cause:i})=>i.text===r.cause?.text);return t(k,{tone:Me(e.state).tone==="good"||e.delayed_until?"info":"warn",children:t("details",{children:[t("summary",{children:t(I,{cause:a?void 0:r.cause,text:r.cause.text,job:S(e),frame:s?Sr:void 0})}),t(Pt,{why:r,job:S(e)})]})})}function Pc({run:e}){let o=rt(()=>ca(e),[e]),r=wa(o),s=T("view")==="graph"?"graph":"attempts",a=[["attempts",n(`Attempts
尝试`)],["graph",n(`Graph
依赖图`)]],i=e.tasks_total>1&&t(Ne,{label:n(`Tasks
任务`),value:s,options:a,onChange:l=>se(F({view:l}))});return t(b,{children:[t(Sc,{run:e}),e.late_result&&t(k,{tone:e.late_result.counted?"info":"warn",children:n(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),t(_c,{run:e}),t(Aa,{run:e}),t(L,{title:n(`Tasks
任务`),actions:i,class:"attempts",children:s==="graph"?t(jo,{tasks:e.tasks?.map($n)??[],shape:`${e.id} ${e.version}`,linkOf:({name:l})=>F({task:l,shard:null,attempt:null})}):t(Ta,{run:e,tries:o,shown:r})}),t(va,{run:e,shown:r})]})}function Rc({id:e}){let o=x(ge(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&wt(s)&&!s.delayed_until?700:void 0})),r=o.data;return t(j,{title:r?n(`Run of {job}
{job} 的运行`,{job:X(S(r))}):n(`Run {id}
运行 {id}`,{id:e}),heading:r&&t(b,{children:[t(Te,{id:S(r)})," ",t("span",{class:"muted",children:"/"})," ",n(`Run
运行`)]}),fill:!0,zone:G(r&&S(r)),aside:r&&t(On,{run:r}),actions:r&&t(b,{children:[t(E,{primary:!0,action:Gn(r,!1),shortcut:"r"}),t(E,{action:Gn(r,!0)}),t(E,{action:Pa(r)}),t(E,{action:_a(r)}),t(E,{action:ho([r])})]}),children:[t(M,{of:o,children:s=>t(Pc,{run:s})}),o.error?.status===404&&t("p",{children:[n(`Only the latest runs of a job are kept, and a skipped time has no run. The ledger still shows the outcome.
作业只保留最近的运行，被跳过的计划没有运行。结果仍可在台账中查看。`)," ",t("a",{href:"/ui/ledger",children:n(`Ledger
台账`)})]})]})}function Ac(){Fe("localStorage","signedOutAt",Date.now()),Xn("sessionStorage"),Fe("sessionStorage","owner","")}async function La(){Qo.leaving=!0;let e=await fetch(Vt("/logout"),{method:"POST",signal:AbortSignal.timeout(tr)}).catch(()=>null);if(!e?.headers.has("X-Rota-Node")||e.status===403)throw Qo.leaving=!1,new ie(e?`HTTP ${e.status}`:n(`The node is not responding.
节点无响应。`));Ac(),or(e.ok||e.status===401?"signed-out":"unconfirmed")}function Lc({me:e,onClose:o}){let[r,s]=v(""),a=[[n(`Name
名称`),e.name??_(e.kind)],[n(`Role
角色`),_(e.role)],[e.isolated?n(`Limited to namespaces
仅限命名空间`):n(`Can change namespaces
可变更的命名空间`),e.namespaces?.join(", ")],[n(`Jobs run as
作业运行用户`),e.as?.join(", ")],[n(`Valid until
有效期至`),e.expires_at&&Be(Date.parse(e.expires_at),G())]];return t(Qe,{title:n(`Account
账户`),onClose:o,children:[t("dl",{class:"account-details",children:a.map(([i,l])=>l&&t("div",{children:[t("dt",{children:i}),t("dd",{children:l})]},i))}),!e.session&&t("p",{class:"muted",children:n(`The browser sends a password with each request. Close it to sign out.
浏览器随每个请求发送密码。关闭浏览器即可退出登录。`)}),r&&t(k,{tone:"bad",children:`${n(`You are still signed in.
你仍处于登录状态。`)} ${r}`}),t("div",{class:"actions",children:[t("button",{onClick:o,children:n(`Close
关闭`)}),e.session&&t("button",{class:"primary",onClick:()=>{La().catch(i=>s(H(i).message))},children:n(`Sign out
退出登录`)})]})]})}function Na({rows:e}){return t("dl",{class:"keys",children:e.map(([o,r])=>t("div",{children:[t("dt",{children:o.split(" ").map(s=>t("kbd",{children:s},s))}),t("dd",{children:r})]},o))})}function Nc(){return t(Qe,{title:n(`Keyboard shortcuts
键盘快捷键`),wide:!0,onClose:()=>Ir.value=null,children:[t("div",{class:"columns",children:[t(Na,{rows:Dr.map(({key:e,title:o})=>[`g ${e}`,n(o)])}),t(Na,{rows:[["Ctrl K",n(`Go to a job, run, node or page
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
许可证`)})]})]})}export{Lc as AccountDialog,wi as Apply,ki as Audit,Ri as Autoscale,$i as Cron,ji as Events,Yi as Form,Nc as Help,El as Job,Vl as Ledger,nc as Node,Yl as Nodes,sc as Pools,ei as Receivers,Rc as Run,Ul as Runs,Da as Secrets,si as Silences,Ha as Tokens};
