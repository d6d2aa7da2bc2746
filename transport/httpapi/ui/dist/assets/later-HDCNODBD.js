import{$ as Re,$a as U,$b as et,A as je,B as X,Bb as nn,C as N,Cb as A,Cc as Er,D as V,Da as Ie,Db as ao,Dc as vt,E as _e,Ea as Ot,Eb as it,Ec as rn,F as ge,Fa as Yo,Fc as ho,G as pt,Ga as to,Gb as Tr,Gc as go,H as Ft,Ha as dr,Hb as Be,Hc as Fr,I as tr,Ia as ur,Ib as be,Ic as Or,J as or,Ja as G,Jb as ze,Jc as jr,Kb as jt,La as j,Lb as xe,Lc as Dr,M as T,Ma as L,Mb as We,Mc as Ir,N as Qt,Na as W,Nb as Le,Nc as ct,O as ke,Oa as pr,Ob as Cr,P as F,Pa as k,Pb as io,Pc as Jr,Q as ae,Qa as se,Qb as Ye,Qc as Mr,R as De,Ra as pe,Rb as lo,Sa as M,Sb as O,T as re,Ta as me,Tb as ye,U as H,Ua as ht,Ub as C,V as nr,Va as Ke,Vb as bt,W as Zo,Wb as Ne,X as rr,Xa as oo,Xb as yt,Y as Kt,Ya as E,Yb as co,Z as sr,Zb as Te,_ as $,_a as at,_b as Z,a as b,aa as Zt,ab as fr,ac as Sr,bb as no,bc as mo,c as Ut,ca as ar,cb as gt,cc as Ce,da as ir,dc as uo,ea as lr,eb as x,ec as _r,f as v,fc as I,g as oe,gb as en,gc as Pr,h as ve,hc as wt,i as te,ib as ro,ic as Rr,j as st,jb as q,jc as Ar,k as Ht,ka as Xo,kb as Ze,kc as lt,la as cr,lb as fe,lc as Lr,m as Yn,ma as Xt,mb as tn,nb as on,nc as po,oa as ft,ob as Xe,p as Gt,pa as Ae,pb as Je,q as Oe,qa as Yt,qb as so,qc as ne,r as er,ra as eo,rb as hr,rc as J,sa as t,sb as gr,sc as fo,t as z,ta as ce,tb as br,u as ue,ua as Qe,ub as yr,uc as Nr,vb as wr,vc as $r,w as D,wb as vr,x as n,xb as kr,y as _,yb as xr,yc as $e,z as S,za as mr,zb as Me}from"./chunk-XQ6NEIOT.js";import{a as Oa,b as ja}from"./chunk-SQE76S5B.js";var Ls=Oa((ag,As)=>{"use strict";var ot=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],sl=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,Sn=class e{static escapeForHtml(o){return new e().escapeForHtml(o)}static linkify(o){return new e().linkify(o)}static ansiToHtml(o,r){return new e().ansiToHtml(o,r)}static ansiToJson(o,r){return new e().ansiToJson(o,r)}static ansiToText(o,r){return new e().ansiToText(o,r)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let c=0;c<2;++c)for(let m=0;m<8;++m)this.PALETTE_COLORS.push(ot[c][m].color);let o=[0,95,135,175,215,255],r=(c,m,d)=>o[c]+", "+o[m]+", "+o[d],s,a,i;for(let c=0;c<6;++c)for(let m=0;m<6;++m)for(let d=0;d<6;++d)this.PALETTE_COLORS.push(r(c,m,d));let l=8;for(let c=0;c<24;++c,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(o){return o.replace(/[&<>\"]/gm,r=>r=="&"?"&amp;":r=='"'?"&quot;":r=="<"?"&lt;":r==">"?"&gt;":"")}linkify(o){return o.replace(sl,r=>`<a href="${r}">${r}</a>`)}ansiToHtml(o,r){return this.process(o,r,!0)}ansiToJson(o,r){return r=r||{},r.json=!0,r.clearLine=!1,this.process(o,r,!0)}ansiToText(o,r){return this.process(o,{hyperlinks:!!(r&&r.hyperlinks)},!1)}process(o,r,s){let a=this;r==null&&(r={});let i=o.split(r.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();r.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),r.clearLine=/\r/.test(o);let c=i.map(m=>this.processChunk(m,r,s));if(r&&r.json){let m=a.processChunkJson("",r);return m.content=l,m.clearLine=r.clearLine,c.unshift(m),r.remove_empty&&(c=c.filter(d=>!d.isEmpty())),c}else c.unshift(l);return c.join("")}processChunkJson(o,r,s){r=typeof r>"u"?{}:r;let a=r.use_classes=typeof r.use_classes<"u"&&r.use_classes,i=r.key=a?"class":"color",l={content:o,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:r.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};r.hyperlinks&&(l.link=null);let c=o.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),m=r.hyperlinks&&o.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(m&&(c=[o,"","","m",m[2]]),!c)return l;let d=l.content=c[4],u=m?[]:c[2].split(";");if(c[1]!==""||c[3]!=="m"||!s)return l;let p=this;for(m&&(p.link=m[1]||null);u.length>0;){let f=u.shift(),h=parseInt(f);if(isNaN(h)||h===0)p.fg=p.bg=null,p.decorations=[];else if(h===1)p.addDecoration("bold");else if(h===2)p.addDecoration("dim");else if(h===3)p.addDecoration("italic");else if(h===4)p.addDecoration("underline");else if(h===5)p.addDecoration("blink");else if(h===7)p.addDecoration("reverse");else if(h===8)p.addDecoration("hidden");else if(h===9)p.addDecoration("strikethrough");else if(h===21)p.removeDecoration("bold");else if(h===22)p.removeDecoration("bold"),p.removeDecoration("dim");else if(h===23)p.removeDecoration("italic");else if(h===24)p.removeDecoration("underline");else if(h===25)p.removeDecoration("blink");else if(h===27)p.removeDecoration("reverse");else if(h===28)p.removeDecoration("hidden");else if(h===29)p.removeDecoration("strikethrough");else if(h===39)p.fg=null;else if(h===49)p.bg=null;else if(h>=30&&h<38)p.fg=ot[0][h%10][i];else if(h>=90&&h<98)p.fg=ot[1][h%10][i];else if(h>=40&&h<48)p.bg=ot[0][h%10][i];else if(h>=100&&h<108)p.bg=ot[1][h%10][i];else if(h===38||h===48){let y=h===38;if(u.length>=1){let g=u.shift();if(g==="5"&&u.length>=1){let w=parseInt(u.shift());if(w>=0&&w<=255)if(!a)this.PALETTE_COLORS||p.setupPalette(),y?p.fg=this.PALETTE_COLORS[w]:p.bg=this.PALETTE_COLORS[w];else{let P=w>=16?"ansi-palette-"+w:ot[w>7?1:0][w%8].class;y?p.fg=P:p.bg=P}}else if(g==="2"&&u.length>=3){let w=parseInt(u.shift()),P=parseInt(u.shift()),B=parseInt(u.shift());if(w>=0&&w<=255&&P>=0&&P<=255&&B>=0&&B<=255){let Q=w+", "+P+", "+B;a?y?(p.fg="ansi-truecolor",p.fg_truecolor=Q):(p.bg="ansi-truecolor",p.bg_truecolor=Q):y?p.fg=Q:p.bg=Q}}}}}if(p.fg!=="ansi-truecolor"&&(p.fg_truecolor=null),p.bg!=="ansi-truecolor"&&(p.bg_truecolor=null),p.fg===null&&p.bg===null&&p.decorations.length===0&&p.link===null)return l;{let f=[],h=[],y={};return l.fg=p.fg,l.bg=p.bg,l.fg_truecolor=p.fg_truecolor,l.bg_truecolor=p.bg_truecolor,l.decorations=p.decorations,l.decoration=p.decorations.slice(-1).pop()||null,r.hyperlinks&&(l.link=p.link),l.was_processed=!0,l}}processChunk(o,r,s){r=r||{};let a=this.processChunkJson(o,r,s),i=r.use_classes;if(a.decorations=a.decorations.filter(f=>{if(f==="reverse"){a.fg||(a.fg=ot[0][7][i?"class":"color"]),a.bg||(a.bg=ot[0][0][i?"class":"color"]);let h=a.fg;a.fg=a.bg,a.bg=h;let y=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=y,a.isInverted=!0,!1}return!0}),r.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],c=[],m=[],d={},u=f=>{let h=[],y;for(y in f)f.hasOwnProperty(y)&&h.push("data-"+y+'="'+this.escapeForHtml(f[y])+'"');return h.length>0?" "+h.join(" "):""};a.isInverted&&(d["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(d["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(d["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(f=>{if(i){c.push("ansi-"+f);return}f==="bold"?c.push("font-weight:bold"):f==="dim"?c.push("opacity:0.5"):f==="italic"?c.push("font-style:italic"):f==="hidden"?c.push("visibility:hidden"):f==="strikethrough"?m.push("line-through"):m.push(f)}),m.length&&c.push("text-decoration:"+m.join(" "));let p=a.content;return(!a.link||l.length||c.length||Object.keys(d).length)&&(i?p='<span class="'+l.concat(c).join(" ")+'"'+u(d)+">"+p+"</span>":p='<span style="'+l.concat(c).join(";")+'"'+u(d)+">"+p+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(p='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+p+"</a>"),p}addDecoration(o){this.decorations.indexOf(o)<0&&this.decorations.push(o)}removeDecoration(o){let r=this.decorations.indexOf(o);for(;r>=0;)this.decorations.splice(r,1),r=this.decorations.indexOf(o)}};As.exports=Sn});var sn=200,Da=2e3;function le(e,o,r,s="page"){let a=N(e,{...o,page_token:T(s)}),[i,l]=v({list:a,row:0}),c=Math.max(i.list===a?i.row:0,ke("row")),m=Math.min((Math.floor((c+sn/2)/sn)+1)*sn,Da),d=N(e,{...o,page_token:T(s),per_page:m}),u=x(d,r),p=te(a);p.current=a;let f=Ht((h,y)=>{let g=p.current;l(w=>w.list===g&&y<=w.row?w:{list:g,row:y})},[]);return{...u,rows:u.data?.items??(u.error&&[]),outdated:en(u.of)!==en(d),onRange:f,pageParam:s}}function kt({list:{data:e}}){if(!e)return null;let o=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:o?n(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):n(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),T("page")&&t("a",{href:F({page:null,row:null}),children:n(`Newest
最新`)}),o&&t("a",{href:F({page:o,row:null}),children:n(`Older
更早`)})]})}function Pe({list:e,empty:o,...r}){let s=e.data?.next_page_token;return t(b,{children:[t(se,{of:e}),t(J,{...r,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:!e.error&&o}),(s??T(e.pageParam))&&t("div",{class:"card-foot",children:[T(e.pageParam)&&t("a",{href:F({[e.pageParam]:null}),children:n(`First page
第一页`)}),s&&t("a",{href:F({[e.pageParam]:s}),children:n(`Next page
下一页`)})]})]})}var xt=({children:e})=>t(xe,{children:[t(We,{name:"ns",label:n(`Namespace
命名空间`),main:!0}),e]}),mt=()=>({namespace:T("ns").trim()||"*"}),Tt=()=>t(q,{name:"namespace",label:n(`Namespace
命名空间`),defaultValue:T("ns").trim()||Yt(),required:!0}),Ct=({id:e})=>t("strong",{title:e,children:t(yt,{id:e})}),tt=e=>({title:n(`Actions
操作`),head:t(fo,{children:n(`Actions
操作`)}),width:180,cell:o=>t("span",{class:"row-actions",children:e(o).map(r=>t(E,{action:r},r.verb))})});z(["off","已关闭"]);var zr=(e,o,r=!1)=>N(`/v1/secrets/${encodeURIComponent(o)}`,{namespace:e,force:r}),Br=e=>({verb:e?n(`Replace
替换`):n(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(b,{children:[!e&&t(b,{children:[t(q,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0,hint:n(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(Tt,{})]}),t("label",{class:"field",children:[n(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]})]}),targets:[{name:e?X(S(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:o=>$("PUT",zr(e?.namespace??U(o,"namespace").trim(),e?.name??U(o,"name").trim()),{value:U(o,"value")})}]}),Ia=e=>({verb:n(`Delete
删除`),dangerous:!0,body:t(Ze,{name:"force",label:n(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:X(S(e)),requires:{to:"change secrets",namespace:e.namespace},perform:o=>$("DELETE",zr(e.namespace,e.name,o.has("force")))}]});function Ja(){let e=le("/v1/secrets",mt(),{on:["audit"]}),o=location.protocol==="https:",r=x(o?null:"/v1/secure").data,s=o||r?.dev,a=Ae({to:"change secrets"});return t(j,{title:n(`Secrets
机密`),actions:s&&t(E,{action:Br()}),children:[t("p",{class:"description",children:[n(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),r&&!s&&!a&&t(k,{tone:"info",children:[n(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(xt,{}),t(Pe,{label:n(`Secrets
机密`),list:e,columns:[{title:n(`Name
名称`),cell:i=>t(Ct,{id:S(i)})},{title:n(`Last set
上次设置`),width:ne,cell:i=>t(C,{at:i.set_at})},{title:n(`By
操作者`),cell:i=>t(I,{text:Ce(i.set_by)})},tt(i=>[...s?[Br(i)]:[],Ia(i)])],keyOf:S,empty:n(`There are no secrets.
没有机密。`)})]})}var Ma=/^(0|(\d+(\.\d+)?(ns|us|ms|[smhdw]))+)$/;function bo(e,o,r){let s=Xe(e,o);if(!s||Ma.test(s))return s;throw new re(n(`{value} is not a duration. Enter a number with a unit (s, m, h, d or w), such as {example}.
{value} 不是有效的时长。请输入带单位（s、m、h、d 或 w）的数字，例如 {example}。`,{value:s,example:r}))}z(["isolated","隔离"]);var Wr="abcdefghijklmnopqrstuvwxyz234567",Ba=52;async function za(e){let o=Array.from(crypto.getRandomValues(new Uint8Array(Ba)),i=>Wr[i%Wr.length]).join(""),r=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(o))),s={name:Xe(e,"name"),role:U(e,"role"),isolated:e.has("isolated"),namespaces:Je(e,"namespaces"),as:Je(e,"as"),expires_in:bo(e,"expires","90d"),digest:btoa(String.fromCharCode(...r))},a=await $("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${o}`}}function Wa(){let[e,o]=v("viewer"),[r,s]=v(!1);return t(b,{children:[t(q,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0}),t(fe,{name:"role",label:n(`Role
角色`),options:["viewer","operator","admin"].map(a=>[a,_(a)]),onChange:a=>o(a.currentTarget.value)}),e!=="admin"&&t(Ze,{name:"isolated",label:n(`Isolated: it can read only its own namespaces
隔离：只能读取自己的命名空间`),checked:r,onChange:()=>s(!r)}),(e==="operator"||e==="viewer"&&r)&&t(q,{name:"namespaces",label:n(`Namespaces
命名空间`),required:!0,hint:`${n(`Separated by commas.
用逗号分隔。`)} ${n(`* means all namespaces.
* 表示所有命名空间。`)}`}),e==="operator"&&t(q,{name:"as",label:n(`Jobs run as
作业运行用户`),hint:n(`Users, separated by commas. Without a user, the token cannot apply or delete jobs.
用户名，用逗号分隔。未指定用户时，此令牌不能应用或删除作业。`)}),t(q,{name:"expires",label:n(`Expires after
有效期`),placeholder:"90d",hint:`${n(`For example, 90d for 90 days or 12h for 12 hours.
例如，90d 表示 90 天，12h 表示 12 小时。`)} ${n(`Leave empty for a token that never expires.
留空则永不过期。`)}`})]})}var qr=e=>({verb:n(`Create a token
创建令牌`),icon:"plus",body:t(Wa,{}),targets:[{name:"",requires:{to:"administer"},perform:o=>za(o).then(e)}]});z(["expired","已过期"],["worker","工作节点"]);var qa=({name:e,role:o})=>({verb:n(`Revoke
吊销`),dangerous:!0,body:t(b,{children:[t("p",{children:o==="worker"?n(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):n(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),ft.value?.kind==="token"&&ft.value.name===e&&t(k,{tone:"warn",children:n(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>$("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),Va=e=>e.revoked_at?"revoked":e.expires_at&&O(e.expires_at)<=Re()?"expired":"valid",Ua=({role:e,isolated:o,job:r,namespaces:s,as:a})=>[_(e),o&&n(`isolated
隔离`),r&&X(S(r)),s?.join(", "),a&&n(`as {users}
运行用户 {users}`,{users:a.join(", ")})].filter(Boolean).join(" · "),Ha=()=>[{title:n(`Name
名称`),share:16,cell:({name:e})=>t(Ct,{id:e})},{title:n(`State
状态`),width:110,cell:e=>t(A,{state:Va(e)})},{title:n(`Rights
权限`),cell:e=>t(I,{text:Ua(e)})},{title:n(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(C,{at:e.revoked_at??e.expires_at})},{title:n(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(C,{at:e.last_used_at})},{title:n(`Created by
创建者`),width:180,show:"wide",cell:e=>t(I,{text:Ce(e.created_by)})},{...tt(e=>e.revoked_at?[]:[qa(e)]),width:100}];function Ga({token:{name:e,token:o=""},onHide:r}){let s=()=>{navigator.clipboard.writeText(o).then(()=>Ke(n(`Copied.
已复制。`)),()=>Ke(n(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(k,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:n(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:o}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:n(`Copy
复制`)}),t("button",{onClick:r,children:n(`Close
关闭`)})]})]})})}function Qa(){let e=le("/v1/tokens",{},{on:["audit"]}),o=x("/v1/secure").data,[r,s]=v(),a=isSecureContext&&o?.pin;return t(j,{title:n(`Tokens
令牌`),actions:a&&!r&&t(E,{action:qr(s)}),children:[o&&!o.secured&&t(k,{tone:"warn",children:[n(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),o&&!a&&t(k,{tone:"info",children:n(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),r&&t(Ga,{token:r,onHide:()=>s(void 0)}),t(Pe,{label:n(`Tokens
令牌`),list:e,columns:Ha(),keyOf:({id:i})=>i,empty:n(`There are no tokens.
没有令牌。`)})]})}function Ka(){return ft.value?Ae({to:"administer"})?t(j,{title:n(`Tokens
令牌`),children:t(k,{tone:"info",children:n(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(Qa,{}):t(pe,{})}function Za(){let[e,o]=v("slack"),r={slack:"Slack",dingtalk:n(`DingTalk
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
签名密钥`),class:"masked"})]})}async function Xa(e,o=U(e,"namespace").trim()){let s=Object.fromEntries(["name","kind","url","secret","routing_key","server","from","username","password"].map(l=>[l,Xe(e,l)])),a={jobs:[],receivers:[{...s,namespace:o,to:Je(e,"to")}]};if(!(await $("POST","/v1/dry-run",a)).receivers?.[0]?.created)throw new re(n(`A receiver with this name already exists. Choose another name.
已存在同名接收方，请换一个名称。`));await $("PUT","/v1/jobs",a)}var yo=e=>({verb:n(`Add a receiver
添加接收方`),icon:"plus",body:t(b,{children:[t("p",{children:n(`The receiver is notified about the problems of all jobs in its namespace.
接收方会收到其命名空间内所有作业的问题通知。`)}),t(q,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0}),e===void 0&&t(Tt,{}),t(Za,{})]}),targets:[{name:"",requires:{to:"apply",namespace:e},perform:o=>Xa(o,e)}]});var an=({spec:{namespace:e="default",name:o}})=>S({namespace:e,name:o});function Ya(e){let{namespace:o,name:r}=e.spec,s=(l="")=>N(`/v1/receivers/${encodeURIComponent(r)}${l}`,{namespace:o}),a=X(an(e)),i=async()=>{let{delivered:l,error:c=""}=await $("POST",s("/test"));if(!l)throw new re(n(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:c}))};return[{verb:n(`Test
测试`),body:t("p",{children:n(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:o},perform:i}]},{verb:n(`Delete
删除`),dangerous:!0,body:t("p",{children:n(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:{to:"apply",namespace:o},perform:()=>$("DELETE",s())}]}]}var ei=({failures:e,withheld:o,messages:r})=>e?"failing":o?"withheld":r>0?"ok":"unused",ti=()=>[{title:n(`Name
名称`),share:16,cell:e=>t(Ct,{id:an(e)})},{title:n(`State
状态`),width:110,cell:e=>t(A,{state:ei(e)})},{title:n(`Destination or error
目标地址或错误`),cell:({spec:e,to:o,failures:r,last_error:s,withheld:a})=>t(I,{text:r?s:a??`${e.kind} · ${o}`})},{title:n(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>D(e)},{title:n(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(C,{at:e.sent_at})},{title:n(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>D(e)},{...tt(Ya),width:150}],oi=()=>[{title:n(`Time
时间`),width:180,show:"minor",cell:e=>t(C,{at:e.occurred_at})},{title:n(`Subject
对象`),share:16,cell:e=>e.job?t(Te,{id:S(e)}):t(I,{text:e.subject})},{title:n(`State
状态`),width:110,cell:e=>t(A,{state:e.status})},{title:n(`Event
事件`),width:100,show:"minor",cell:e=>t(I,{text:_(e.event)})},{title:n(`Receiver
接收方`),share:14,cell:e=>t(I,{text:e.receiver??e.to})},{title:n(`Last error
最近的错误`),cell:e=>t(I,{text:e.last_error})},{title:n(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(C,{at:e.status==="pending"?e.next_at:null})}];function ni(){let e={on:["notification","audit"]},o=le("/v1/receivers",mt(),e),r=le("/v1/notifications",mt(),e,"notifications");return t(j,{title:n(`Receivers
接收方`),actions:t(E,{primary:!0,action:yo()}),children:[t("p",{class:"description",children:n(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(xt,{}),t(Pe,{label:n(`Receivers
接收方`),list:o,columns:ti(),keyOf:an,empty:n(`There are no receivers.
没有接收方。`)}),t(L,{title:n(`Undelivered notifications
未送达的通知`),children:t(Pe,{label:n(`Undelivered notifications
未送达的通知`),list:r,columns:oi(),keyOf:({seq:s})=>String(s),empty:n(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}z(["expired","已过期"]);function ri(){let e={job:n(`Job
作业`),labels:n(`Labels
标签`),...!Ae({to:"administer"})&&{node:n(`Node
节点`)}},[o,r]=v("job");return t(b,{children:[t(fe,{name:"kind",label:n(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>r(s.currentTarget.value)}),t(q,{name:o,label:e[o]??"",required:!0,autofocus:!0,placeholder:o==="labels"?"team=data, tier=batch":void 0},o),o!=="node"&&t(Tt,{})]})}var si=e=>({namespace:U(e,"namespace").trim(),job:U(e,"job").trim(),labels:Je(e,"labels"),node:U(e,"node").trim()}),ai=()=>({verb:n(`Create a silence
创建静音`),icon:"plus",body:t(b,{children:[t(ri,{}),t(Fr,{})]}),targets:[{name:"",requires:{to:"operate"},perform:e=>$("POST","/v1/silences",{...si(e),...Or(e)})}]}),ii=()=>[{title:n(`Subject
对象`),cell:e=>t("strong",{children:t(I,{text:jr(e)})})},{title:n(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(A,{state:e?"expired":"muted"})},{title:n(`Ends
结束时间`),width:180,cell:e=>t(C,{at:e.ends_at})},{title:n(`Reason
原因`),cell:({reason:e})=>t(I,{text:e})},{title:n(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t(I,{text:e})},{title:n(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>D(e)},{...tt(e=>e.ended?[]:[{...Dr(e),verb:n(`Expire
结束`)}]),width:100}];function li(){let e=T("ended")!=="",o=le("/v1/silences",{...mt(),ended:e},{on:["audit","notification"],every:1e4});return t(j,{title:n(`Silences
静音`),actions:t(E,{action:ai()}),children:[t("p",{class:"description",children:n(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(xt,{children:t(Ze,{label:n(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>ae(jt({ended:e?null:1}))})}),t(Pe,{label:n(`Silences
静音`),list:o,columns:ii(),keyOf:({id:r})=>r,empty:n(`There are no silences.
没有静音。`)})]})}function wo({label:e,text:o,onChange:r,diagnostics:s,reveal:a}){let i=te(null),[l,c]=v(),m=te({label:e,text:o,onChange:r});m.current={label:e,text:o,onChange:r},oe(()=>{let u;return import("./codeview-52VVUJUO.js").then(({CodeView:p})=>{let{label:f,text:h,onChange:y}=m.current,g=y&&(w=>m.current.onChange?.(w));i.current&&c(u=new p(i.current,f,h,g))},()=>c("failed")),()=>u?.destroy()},[]);let d=l==="failed"?void 0:l;return ve(()=>d?.setText(o),[d,o]),oe(()=>d?.mark(s??[]),[d,s]),oe(()=>a&&d?.reveal(a),[d,a]),t(b,{children:[!l&&t(pe,{}),l==="failed"&&t(k,{tone:"bad",children:n(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!d})]})}function Vr(e){let[o,r]=e,s=o===255&&r===254?"utf-16le":o===254&&r===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function Ur(e){let o=new Map,r=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?o.set(i,l):s.trim()&&(r||=a+1)}),{values:Object.fromEntries(o),bad:r}}async function vo(e){if(e.size>16777216)throw new re(n(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let o=Vr(new Uint8Array(await e.arrayBuffer()));if(o===void 0)throw new re(n(`{name} is not a UTF-8 text file. Save it as UTF-8 and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return o}z(["off","已关闭"]);var mi={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},di=e=>e==="crontab"||e==="systemd",Hr="*";async function ui(e,o){let r=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(r.map(p=>[p,U(e,p).trim()])),l=U(e,"text"),c=l.trim()?[...o,{name:s,text:l}]:o,m=a===Hr?{anywhere:!0}:{node:a},{parts:d,notes:u}=await $("POST","/v1/import",{format:s,files:c,...m,...i});if(d.length>1)throw new re(n(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:d[0]??"",notes:u}}function ln({name:e,label:o,options:r}){return t("label",{class:"field",children:[o,t("select",{name:e,children:r.map(([s,a])=>t("option",{value:s,children:a},s))})]})}function pi(){let[e,o]=v(""),r=x(N("/v1/nodes",{q:e.trim()})).data,s=(r?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=v(!1);return r?.next_page_token&&!a&&i(!0),t(b,{children:[a&&t("label",{class:"field",children:[n(`Filter by name
按名称筛选`),t("input",{type:"search",autocomplete:"off",value:e,onInput:l=>o(l.currentTarget.value)})]}),t(ln,{name:"node",label:n(`Node
节点`),options:[...s,[Hr,n(`Any node
任意节点`)]]},s.join())]})}function fi({format:e}){return t(b,{children:[di(e)&&t(pi,{}),t("label",{class:"field",children:[n(`Time zone
时区`),t("input",{name:"timezone",placeholder:"UTC",autocomplete:"off"})]}),t("label",{class:"field",children:[n(`Default user
用户（条目未指定时）`),t("input",{name:"user",autocomplete:"off"})]}),t("label",{class:"field",children:[n(`Mail server
邮件服务器`),t("input",{name:"smtp",placeholder:"localhost:25",autocomplete:"off"})]}),e==="crontab"&&t(b,{children:[t(ln,{name:"kind",label:n(`Crontab type
crontab 类型`),options:[["",n(`Detect automatically
按内容判断`)],["user",n(`User crontab
用户 crontab`)],["system",n(`System crontab
系统 crontab`)],["anacron","anacron"]]}),t(ln,{name:"cron",label:n(`Cron implementation
cron 程序`),options:[["",n(`Unknown
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function Gr({onImported:e,onClose:o}){let[r,s]=v("crontab"),[a,i]=v([]),[l,c]=v(!1),[m,d]=v({}),u=te(null),p=g=>d({error:H(g).message}),f=g=>{d({}),Promise.all(Array.from(g??[],async w=>({name:w.name,text:await vo(w)}))).then(w=>i(P=>[...P.filter(({name:B})=>!w.some(Q=>Q.name===B)),...w]),p)},h=g=>{g.dataTransfer?.types.includes("Files")&&(g.preventDefault(),g.type==="drop"&&f(g.dataTransfer.files))},y=g=>{g.preventDefault(),d({busy:!0}),ui(new FormData(g.currentTarget),a).then(e).then(o,p)};return t(Qe,{wide:!0,title:n(`Import from another scheduler
从其他调度器导入`),onClose:o,children:t("form",{class:"import",onSubmit:y,onDragOver:h,onDrop:h,children:[t("div",{class:"options",children:[t("label",{class:"field",children:[n(`Format
格式`),t("select",{name:"format",value:r,onChange:g=>s(g.currentTarget.value),children:Object.entries(mi).map(([g,w])=>t("option",{value:g,children:w},g))})]}),t(fi,{format:r})]}),t("label",{class:"field",children:[n(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:g=>c(g.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:g})=>t("span",{class:"tag",children:g},g)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:n(`Remove the files
移除文件`)})]}),m.error&&t(k,{tone:"bad",children:m.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>u.current?.click(),children:n(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:u,onChange:({currentTarget:g})=>{f(g.files),g.value=""}}),t("button",{type:"submit",class:"primary",disabled:m.busy===!0||!l&&a.length===0,children:n(`Open in the editor
放入编辑器`)})]})]})})}z(["leader","主节点"]);var hi=400,gi=1e3;async function bi({name:e,text:o,variables:r,shadow:s},a){let{values:i,bad:l}=Ur(r);if(l)throw new re(n(`Line {n} of the variables must have the form NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:l}),400);return $("POST",N("/v1/plan",{namespace:a,with_body:!0}),{files:[{name:e,text:o}],variables:i,shadow:s})}function ko({name:e,text:o,variables:r,shadow:s},a){let[i,l]=v({answered:""}),[c,m]=v(0),d=te({busy:!1,missed:!1,took:0});oe(()=>{let p=0,f=()=>{p=0,m(h=>h+1)};return cr(()=>({on:["job","pool","leader"]}),()=>p||=setTimeout(f,Math.max(gi,fr(d.current.took))))},[]),oe(()=>{if(!i.error||!no(i.error))return;let p=setTimeout(()=>m(f=>f+1),gt);return()=>clearTimeout(p)},[i]);let u=JSON.stringify([e,o,r,s,a]);return oe(()=>{let p=d.current,h=setTimeout(()=>{if(p.missed=p.busy)return;p.busy=!0;let y=performance.now();bi({name:e,text:o,variables:r,shadow:s},a).then(g=>l({answered:u,plan:g}),g=>l({answered:u,error:H(g)})).finally(()=>{p.busy=!1,p.took=performance.now()-y,p.missed&&m(g=>g+1)})},hi);return()=>clearTimeout(h)},[u,e,o,r,s,a,c]),{...i,request:u}}var qe=100,Dt=({jobs:e,pools:o=[],receivers:r=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...o,...r,...s].some(({changed:a})=>a),xo=({created:e,changed:o})=>e?"create":o?"update":"none",To=({of:e})=>e.length>qe?t(W,{children:n(`and {n} more
另有 {n} 项`,{n:e.length-qe})}):null;function Qr({of:e=[]}){return t(b,{children:e.slice(0,qe).map(o=>t(k,{tone:"warn",children:o},o))})}function Kr({error:e,onReveal:o}){return e.diagnostics.length===0?t(k,{tone:"bad",children:e.message}):t(b,{children:[e.diagnostics.slice(0,qe).map((r,s)=>t(k,{tone:"bad",children:[r.line>0&&t("button",{class:"link place",onClick:()=>o(r),children:[r.file,":",r.line,":",r.column]})," ",t("strong",{lang:"en",children:r.summary}),t("p",{lang:"en",children:r.detail})]},s)),t(To,{of:e.diagnostics})]})}function yi({job:e,zone:o}){return t("section",{class:"planned",children:[t("h3",{children:[t(A,{state:e.action})," ",t(yt,{id:S(e.job)}),e.paused&&t(A,{state:"paused"}),e.shadow&&t(A,{state:"shadow"})]}),!!e.changes?.length&&t(ro,{changes:e.changes}),!!e.next?.length&&t("small",{children:n(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":n(`Due next
即将触发`),children:e.next.map(r=>t("li",{children:t(C,{at:r,zone:o})},r))})]})}function Zr({of:e=[]}){return t(b,{children:e.slice(0,qe).map(o=>t("section",{class:"planned",children:[t("h3",{children:[t(A,{state:xo(o)})," ",n(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:S(o),kind:o.kind})]}),o.attributes&&t("small",{children:o.attributes.join(", ")})]},S(o)))})}function Xr({of:e=[]}){return t(b,{children:e.slice(0,qe).map(({kind:o,namespace:r,name:s="",...a})=>t("section",{class:"planned",children:t("h3",{children:[t(A,{state:xo(a)})," ",o==="calendar"?n(`Calendar {name}
日历 {name}`,{name:S({namespace:r,name:s})}):n(`Defaults for namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:r})]})},`${o} ${r}/${s}`))})}function Yr({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:n(`Import notes
导入说明`)}),e.length===0&&t("p",{class:"muted",children:n(`Everything was converted.
所有内容均已转换。`)}),e.slice(0,qe).map(({file:o,line:r,level:s,message:a},i)=>t("p",{children:[t(A,{state:s})," ",t("span",{class:"mono",children:r?`${o}:${r}`:o})," ",t("span",{lang:"en",children:a})]},i)),t(To,{of:e})]})}function Co({plan:e}){let o=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,r=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(b,{children:[t(Qr,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:t("h3",{children:[t(A,{state:xo(s)})," ",n(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]})},s.name)),t(Zr,{of:e.receivers}),t(Xr,{of:e.declared}),r.slice(0,qe).map(s=>t(yi,{job:s,zone:o(s)},S(s.job))),t(To,{of:r}),!Dt(e)&&t(W,{children:n(`Nothing would change.
没有任何变更。`)})]})}function es({answer:e}){return t("div",{class:"saved",role:"status",children:[t(k,{tone:"info",children:n(`Saved.
已保存。`)}),t(Qr,{of:e.warnings}),t(Zr,{of:e.receivers}),t(Xr,{of:e.declared}),e.items.slice(0,qe).map(o=>t("section",{class:"planned",children:t("h3",{children:[t(A,{state:xo(o)})," ",t(co,{id:S(o.job)}),o.shadow&&t(A,{state:"shadow"}),t("span",{class:"muted",children:n(`Version {version}
版本 {version}`,{version:String(o.version)})})]})},S(o.job))),t(To,{of:e.items})]})}var cn="(form)";async function mn(e,o){let r=await $("GET",V(e,"",{version:o}));return r.inherits_notify&&r.spec&&(r.spec.notify=r.spec.notify?.filter(({task:s})=>s)),r}var dn=async e=>(await $("POST","/v1/print",{job:e})).text??"";function ts(e,o){let r=`${e} ${o}`,[s,a]=v({});return oe(()=>{if(!o)return;let i=!1;return mn(e,o).then(({spec:l={}})=>dn(l)).then(l=>i||a({data:l,of:r}),l=>i||a({error:H(l),of:r})),()=>{i=!0}},[e,o,r]),s.of===r?s:{}}function So(e){let o=e?V(e,"/versions"):null,{data:r,of:s}=x(o,{on:["job"],job:e});return s===o&&r?.items||[]}var un=e=>e.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/,"$1");function _o({versions:e,form:o}){let{file:r="",commit:s}=e.find(a=>a.commit)??e[0]??{};return s?t(k,{tone:"warn",children:n(`This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.
此作业来自 Git（{file}，提交 {commit}）。请在 Git 中修改：下次从 Git 应用时，在此处所做的更改会被覆盖。`,{file:r,commit:un(s)})}):!o||!r||r===cn?null:t(k,{tone:"info",children:n(`This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.
此作业应用自 {file}。表单会保留所有设置，但不保留该文件中的注释和变量。`,{file:r})})}var wi=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`;function os({original:e,version:o,namespace:r}){let s=`draft ${T("job")}`,[a,i]=v(()=>({...Gt("sessionStorage",s)})),[l,c]=v({}),[m,d]=v(),[u,p]=v(),[f,h]=v(!1),y=te(null),g={...e,...a},{plan:w,error:P,request:B,answered:Q}=ko(g,r),ie=Q===B,ee=l.saved?.request===B?l.saved.answer:void 0;ve(()=>Oe("sessionStorage",s,ee?void 0:a),[s,a,ee]);let we=R=>{i(K=>({...K,...R,base:K.base??(R.text===void 0?void 0:o)})),c(K=>({...K,saved:void 0})),d(void 0)},$t=R=>c({error:H(R).message}),he=Ae({to:"apply"}),Go=ie&&w!==void 0&&Dt(w)&&!l.busy&&!ee,Et=async()=>{c({busy:!0});let R=w?.jobs.flatMap(({job:de})=>o&&S(de)===T("job")?[{job:de,version:o}]:[]),K=await $("PUT",N("/v1/jobs",{namespace:r}),{...w?.apply,expect:R});c({saved:{request:B,answer:K}}),i(de=>({...de,base:K.items.find(({job:rt})=>S(rt)===T("job"))?.version??de.base})),Xt()},Wt=R=>{let K=R.files?.[0];K&&vo(K).then(de=>we({name:K.name,text:de,notes:void 0}),de=>d(H(de).message)),R.value=""},qt=t(b,{children:[g.text!==e.text&&!ee&&t("button",{onClick:()=>i({}),children:n(`Discard changes
放弃修改`)}),t("button",{onClick:()=>y.current?.click(),children:n(`Open a file
打开文件`)}),t("button",{"aria-disabled":he!=="",title:he||void 0,onClick:()=>h(!he),children:n(`Import
导入`)}),f&&t(Gr,{onImported:we,onClose:()=>h(!1)}),t("input",{type:"file",hidden:!0,ref:y,onChange:R=>Wt(R.currentTarget)})]}),Qo=t(b,{children:[t("label",{class:"shadow-mode",title:n(`New jobs record their scheduled times, but start no runs until you release them.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:g.shadow??!1,onChange:R=>we({shadow:R.currentTarget.checked})}),n(`Shadow mode
影子模式`)]}),t(oo,{class:"primary save",off:!Go,denied:he,onClick:()=>{Et().catch($t)},children:n(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t(L,{title:g.name,actions:qt,children:[t(wo,{label:n(`Job file
作业文件`),text:g.text,onChange:R=>we({text:R}),diagnostics:ie?P?.diagnostics.filter(({file:R})=>R===g.name):void 0,reveal:u}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[n(`Namespace
命名空间`),t("input",{value:T("ns"),placeholder:r,onInput:R=>De({ns:R.currentTarget.value})})]}),t("label",{class:"field",children:[n(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:g.variables,onInput:R=>we({variables:R.currentTarget.value})})]})]})]}),t(L,{title:n(`Planned changes
保存后的效果`),actions:Qo,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":n(`Planned changes
保存后的效果`),"aria-busy":!ie,children:[a.base!==void 0&&o!==void 0&&o>a.base&&t(k,{tone:"warn",children:n(`You started editing version {base}. Saving will replace version {version}, which was applied after that.
您的修改基于版本 {base}。保存将覆盖此后应用的版本 {version}。`,{base:String(a.base),version:String(o)})}),Xo.value&&t(k,{tone:"warn",children:Xo.value}),l.error&&t(k,{tone:"bad",children:l.error}),m&&t(k,{tone:"bad",children:m}),ee&&t(es,{answer:ee}),he&&t(k,{tone:"info",children:he}),P&&!he&&t(Kr,{error:P,onReveal:R=>p({...R})}),a.notes&&t(Yr,{of:a.notes}),w&&!ee&&t(Co,{plan:w})]})})]})}var vi=({form:e,text:o,verified:r})=>e==="json"||!r&&/\b(var|local)[.[]|\bfile\(/.test(o);function ki({job:e,source:o,namespace:r}){let s=vi(o)&&T("form")!=="hcl",a=ts(e,s?o.version:0),{name:i}=je(e);return t(b,{children:[s&&o.form==="hcl"&&t(k,{tone:"info",children:[n(`The job's file uses variables or other files, so the editor shows their values.
此作业的文件使用了变量或其他文件，因此编辑器显示的是它们的值。`)," ",t("a",{href:F({form:"hcl"}),children:n(`Edit the original source
编辑应用时的原文`)})]}),t(M,{of:s?a:{data:o.text},children:l=>t(os,{version:o.version,original:{name:`${i}.${s?"hcl":o.form}`,text:l,variables:""},namespace:r})})]})}function xi(){let e=T("job"),o=e?V(e,"/source"):null,r=x(o,{on:["job"],job:e}),s=So(e),a=T("ns").trim()||(e?je(e).namespace:eo()),i=t("a",{class:"button",href:N("/ui/edit",{job:e}),children:n(`Use the form
使用表单`)});return t(j,{title:n(`Apply
应用`),actions:i,fill:!0,children:[t(_o,{versions:s}),ct.value?e?t(M,{of:r.error||r.of===o?r:{},children:l=>t(ki,{job:e,source:l,namespace:a},[ct.value,e].join())}):t(os,{original:{name:"jobs.hcl",text:wi,variables:""},namespace:a},ct.value):t(pe,{})]})}function pn({of:{principal:e,kind:o,claimed:r,address:s}}){let a=[e&&_(o),r&&n(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??_(o)} · ${a}`,children:[e??_(o)," ",t("small",{children:a})]})}var Ti=()=>[{title:n(`Time
时间`),width:ne,cell:e=>t(C,{at:e.time})},{title:n(`Change
操作`),width:160,cell:e=>_(e.command)},{title:n(`Subject
对象`),cell:({subject:e})=>t(I,{text:e})},{title:n(`By
操作者`),cell:e=>t(pn,{of:e})}];function Ci(){let e={subject:T("subject").trim(),principal:T("principal").trim()},o=le("/v1/audit",e,{on:["audit"]});return t(j,{title:n(`Audit
审计`),fill:!0,children:[t(xe,{children:[t(We,{name:"subject",label:n(`Filter by subject
按对象筛选`),main:!0}),t(We,{name:"principal",label:n(`Exact user
操作者（全名）`)})]}),t(se,{of:o}),t(J,{main:!0,label:n(`Audit
审计`),columns:Ti(),rows:o.rows,outdated:o.outdated,keyOf:({seq:r})=>String(r),onRange:o.onRange,empty:!o.error&&n(`No change matches the filter.
没有符合条件的操作。`)}),t(kt,{list:o})]})}var Si=.85;function Se({used:e,limit:o,text:r}){let s=o>0?Math.min(e/o,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=Si?"warn":"busy",style:{width:`${s*100}%`}})}),r??`${D(e)} / ${D(o)}`]})}function It(e){let o=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),r=e/1024**o;return`${r.toFixed(o>0&&r<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][o]??""}`}var fn=(e=0)=>`${Math.round(e*100)}%`,_i=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${n(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min,max:e.max})}`;function Pi({steps:e}){return t("span",{class:"spaced",children:e.map(({request:o,state:r,name:s,error:a})=>t("span",{title:a,children:t(A,{state:r,children:[s,_(r),a].filter(Boolean).join(" · ")})},o))})}var Ri=()=>[{title:n(`Time
时间`),width:ne,cell:({at:e})=>t(C,{at:e})},{title:n(`Decision
决策`),width:190,cell:({kind:e,nodes:o,want:r})=>`${e==="up"?n(`Scale up
扩容`):n(`Scale down
缩容`)} ${o} → ${r}`},{title:n(`Load
负载`),width:80,show:"minor",cell:({load:e})=>fn(e)},{title:n(`Reason
原因`),cell:({reason:e})=>t(I,{text:e})},{title:n(`Steps
步骤`),cell:Pi}];function Ai({events:e}){let o=e.flatMap(({steps:r})=>r.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return o===""?null:t(k,{tone:"bad",children:[n(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在供应方释放它们，然后执行：`,{requests:o})," ",t("code",{children:"rota autoscale resume"})]})}function Li({settings:e}){let o=x("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,r=s=>o?o.servers[s]+o.workers[s]:0;return t("div",{class:"card padded",children:t(me,{rows:[[n(`Provider
提供方`),e.provider?_(e.provider):n(`off
已关闭`)],[n(`Nodes ready
就绪节点`),o&&String(r("ready_for_jobs"))],[n(`Load
负载`),o&&t(Se,{used:r("load"),limit:r("capacity")})],[n(`Limits
范围`),e.provider&&n(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[n(`Limits by time of day
分时段范围`),e.hours?.map(_i).join(" · ")],[n(`New nodes per hour
每小时最多新增`),e.max_per_hour],[n(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[n(`Scale up above
扩容阈值`),e.provider&&fn(e.scale_up_at)],[n(`Scale down below
缩容阈值`),e.provider&&fn(e.scale_down_at)],[n(`Window
观察窗口`),e.provider&&ze(e.window)],[n(`Scale-up cooldown
扩容冷却`),e.provider&&ze(e.up_cooldown)],[n(`Scale-down cooldown
缩容冷却`),e.provider&&ze(e.down_cooldown)]]})})}function Ni(){let e=x("/v1/autoscale",{on:["node","audit"],every:5e3});return t(j,{title:n(`Autoscaling
自动伸缩`),children:t(M,{of:e,children:({settings:o,events:r})=>t(b,{children:[t(Ai,{events:r}),t(Li,{settings:o}),t(L,{title:n(`Decisions
决策`),children:o.provider||r.length>0?t(J,{label:n(`Decisions
决策`),columns:Ri(),rows:r,keyOf:({index:s})=>String(s),empty:n(`None yet.
暂无。`)}):t(W,{children:[t("p",{children:n(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}z(["off","已关闭"]);var hn=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],$i=["UTC",...Intl.supportedValuesOf("timeZone")];function Ei({dst:e}){if(!e)return null;let o=e==="gap"?n(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):n(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:o,children:[t(A,{state:"late",children:_(e)}),o]})}var Fi=e=>[{title:n(`Due
计划时间`),width:ne,cell:({time:o})=>t(C,{at:o,zone:e})},{title:e,width:230,show:"minor",cell:({time:o})=>t("span",{class:"mono local",children:o})},{title:n(`From now
距现在`),width:130,cell:({time:o})=>t(bt,{at:o})},{title:n(`Daylight saving
夏令时`),cell:Ei}];function gn({name:e,label:o,placeholder:r,list:s}){return t("label",{class:"field",children:[o,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:T(e),placeholder:r,spellcheck:!1,autocomplete:"off",onInput:a=>De({[e]:a.currentTarget.value})})]})}function Oi(){let e=T("expr").trim()||hn[0],o=T("tz").trim()||"UTC",r=x(N("/v1/cron",{expr:e,tz:o,after:T("after").trim(),lang:ue.value}),{every:1e4});return t(j,{title:n(`Cron
Cron`),zone:G(void 0,o),children:[t("div",{class:"card padded cron",children:[t(gn,{name:"expr",label:n(`Expression
表达式`),placeholder:hn[0]??""}),t(gn,{name:"tz",label:n(`Time zone
时区`),placeholder:o,list:"zones"}),t(gn,{name:"after",label:n(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),t("datalist",{id:"zones",children:$i.map(s=>t("option",{value:s},s))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:n(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),hn.map(s=>t("a",{class:"tag mono",href:F({expr:s}),children:s},s))]})]}),t(M,{of:r,children:({words:s,timezone:a,times:i})=>t(L,{title:s,class:"cron-times",children:t(J,{label:n(`Due times
计划时间`),columns:Fi(a),rows:i,keyOf:({time:l})=>l,empty:n(`This expression has no future times.
不会再触发。`)})})})]})}z(["leader","主节点"]);function ji({from:e,until:o,restarted:r}){let s=be(O(o)-O(e)),a=r?n(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):n(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:O(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var Di=()=>[{title:n(`Time
时间`),width:ne,cell:({at:e,job:o})=>t(C,{at:e,job:o})},{title:n(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>_(e)},{title:n(`Event
事件`),width:130,cell:({state:e})=>t(A,{state:e})},{title:n(`Subject
对象`),share:16,cell:({subject:e,job:o})=>o?t(Te,{id:o}):e?t(et,{names:[e]}):t(ye,{})},{title:n(`Details
详情`),cell:({subject:e,job:o,detail:r})=>t(I,{text:[o&&e,r].filter(Boolean).join(" · "),job:o})},{title:n(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(Z,{id:e})}],Ii="draining,maintenance,standby,faulty,down,left";function Ji(){let e=x("/v1/outages",{on:["leader"],every:1e4}),o=x("/v1/nodes?role=server&per_page=1000",{on:["node"]}),r=x(`/v1/nodes?role=worker&state=${Ii}&per_page=1000`,{on:["node"]}),s=x("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),a=[e,o,r,s],i=[...ar.value,...e.data?.items.map(ji)??[],...[o,r].flatMap(({data:c})=>c?.items.map(m=>ir(m,m.set_status))??[]),...s.data?.items.map(c=>lr(c))??[]],l=[...new Map(i.map(c=>[c.id,c])).values()].filter(({kind:c})=>!T("kind")||c===T("kind")).sort((c,m)=>m.at-c.at);return t(j,{title:n(`Events
事件`),fill:!0,children:[t(xe,{children:[t(Le,{name:"kind",label:n(`Kind
类型`),all:n(`Any kind
所有类型`),words:["leader","node","notification"]}),t("span",{class:"muted",children:n(`The cluster stores periods without a leader, each node's latest status, and undelivered notifications. Other events appear only if this tab has seen them.
集群保留无主时段、各节点最近设置的状态和未送达的通知，其余为本标签页观察到的事件。`)})]}),t(se,{of:a.find(({error:c})=>c)??{}}),t(J,{main:!0,label:n(`Events
事件`),columns:Di(),rows:a.every(({data:c,error:m})=>c??m)?l:void 0,keyOf:({id:c})=>c,empty:n(`There are no events.
没有事件。`)})]})}var ns=e=>/(?<!\$)\$\{/.test(e),rs=e=>/(?<!\$)\$\{expr\./.test(e),ss=e=>e.split("${").join("$${"),as=e=>e.split("$${").join("${"),Ve=(e=[],o,r)=>e.map((s,a)=>a===o?{...s,...r}:s),Ue=(e=[],o)=>e.filter((r,s)=>s!==o),St=(e=[],o,r)=>[...e.filter(s=>s!==o),...r?[o]:[]];function Po(e,o=[]){let r=o.length+1;for(;o.some(({name:s})=>s===`${e}${r}`);)r++;return`${e}${r}`}function bn(e,o,r){let s=e.tasks?.[o]?.name,a=l=>l===s?r:l,i=e.tasks?.map(l=>({...l,depends_on:l.depends_on?.flatMap(c=>a(c)??[]),shards:l.shards&&{...l.shards,items_from:a(l.shards.items_from)}}));return{...e,tasks:r===void 0?Ue(i,o):Ve(i,o,{name:r}),output_from:a(e.output_from),notify:e.notify?.filter(({task:l})=>r!==void 0||l!==s).map(l=>({...l,task:a(l.task),params_from:a(l.params_from)}))}}function is(e,o,r){let s=o==="http";return{driver:o,command:s?void 0:e.command,args:s||o==="shell"?void 0:e.args,env:s?void 0:e.env,user:s?void 0:e.user??r,shell:void 0,http:s?{url:""}:void 0,container:o==="podman"?{image:""}:void 0}}function ls({name:e,driver:o,command:r,http:s,container:a}){return!e||!(o==="shell"||o==="exec"?r:s?.url??a?.image??!0)}function cs(e,o){let r=new Set(o?.tasks?.map(({command:a})=>a)),s=({driver:a,command:i})=>a==="shell"&&i?.includes(`
`)&&!r.has(i)?i.replace(/\n?$/,`
`):i;return{...e,tasks:e.tasks?.map(a=>({...a,command:s(a)}))}}function yn({add:e=[],mute:o=[]},r,s){return e.includes(s)||r.includes(s)&&!o.includes(s)&&!o.includes("all")}function ms(e=[],o,r,s,a){let i=e.find(m=>m.name===o)??{name:o},l={...i,add:St(i.add,s,!1),mute:St(i.mute,s,!1)};return yn(l,r,s)!==a&&l[a?"add":"mute"].push(s),(e.includes(i)?e.map(m=>m===i?l:m):[...e,l]).filter(({add:m,mute:d,after_failures:u})=>!!m?.length||!!d?.length||!!u)}function ds(e,o){let r=new Map,s="job";for(let a of e.split(`
`).slice(0,Math.max(0,o))){let i=/^ {2}(\w+) (".*" )?\{$/.exec(a)?.[1];i&&(s=`${i} ${r.get(i)??0}`,r.set(i,(r.get(i)??0)+1))}return s}z(["off","已关闭"]);function Y({label:e,value:o,onChange:r,hint:s,rows:a,wide:i,type:l="text",...c}){let m=Yn(),d={...c,id:m,value:o??"",spellcheck:!1,autocomplete:"off",autocapitalize:"off","aria-describedby":s&&`${m}-hint`,onInput:u=>r(u.currentTarget.value)};return t("div",{class:i??a?"field wide":"field",children:[t("label",{for:m,children:e}),a?t("textarea",{...d,class:"mono",rows:Math.min(20,Math.max(a,d.value.split(`
`).length))}):t("input",{...d,type:l}),s&&t("small",{id:`${m}-hint`,children:s})]})}function He({value:e,onChange:o,hint:r,...s}){let a=e??"",[i]=v(ns(a)),[l]=v(rs(a)),c=s.rows??(a.includes(`
`)?1:void 0);if(!i)return t(Y,{...s,rows:c,hint:r,value:as(a),onChange:d=>o(ss(d))});let m=l?n(`This value contains an expression. Edit it as HCL.
此值包含表达式，请以 HCL 编辑。`):n("In this value, ${…} is replaced when the task starts. Write $${ for the characters themselves.\n此值中的 ${…} 会在任务启动时被替换。如需这些字符本身，请写 $${。");return t(Y,{...s,rows:c,hint:m,readOnly:l,value:a,onChange:o})}function Ge({label:e,name:o,value:r,options:s,onChange:a}){return t("label",{class:"field",children:[e,t("select",{name:o,value:r,onChange:i=>a(i.currentTarget.value),children:Object.entries(r in s?s:{...s,[r]:r}).map(([i,l])=>t("option",{value:i,children:l},i))})]})}function Ee({label:e,checked:o=!1,onChange:r}){return t("label",{class:"check",children:[t("input",{type:"checkbox",checked:o,onChange:s=>r(s.currentTarget.checked)}),e]})}function _t({label:e,children:o}){return t("div",{class:"field wide",role:"group","aria-label":e,children:[e,t("div",{class:"checks",children:o})]})}var us=[86400,3600,60,1];function dt({label:e,name:o,value:r,placeholder:s,onChange:a}){let[{amount:i,unit:l},c]=v(()=>{let u=to(r??"")/1e3,p=u?us.find(f=>u%f===0)??1:60;return{amount:u?String(u/p):"",unit:p}}),m=(u,p)=>{c({amount:u,unit:p}),a(Number(u)?`${(Number(u)*p).toFixed(3)}s`:void 0)},d=[n(`days
天`),n(`hours
小时`),n(`minutes
分钟`),n(`seconds
秒`)];return t("div",{class:"field",children:[e,t("div",{class:"amount",children:[t("input",{type:"number",name:o,min:0,step:"any","aria-label":e,placeholder:s,value:i,onInput:u=>m(u.currentTarget.value,l)}),t("select",{name:`${o}-unit`,"aria-label":n(`Unit of: {field}
{field}的单位`,{field:e}),value:l,onChange:u=>m(i,Number(u.currentTarget.value)),children:us.map((u,p)=>t("option",{value:u,children:d[p]},u))})]})]})}function wn({of:e}){return t(b,{children:e.map(({summary:o,detail:r},s)=>t(k,{tone:"bad",children:t("span",{lang:"en",children:r||o})},s))})}function Fe({title:e,problems:o=[],onRemove:r,children:s}){return t("div",{class:"item",role:"group","aria-label":e,children:[s,t(wn,{of:o}),r&&t("button",{type:"button",class:"link remove","aria-label":`${n(`Remove
移除`)} ${e}`,onClick:r,children:n(`Remove
移除`)})]})}function ps({spec:e,change:o,problemsOf:r}){let s=x(N("/v1/receivers",{namespace:e.namespace,per_page:1e3}),{on:["audit"]}),a={failure:n(`A run fails
运行失败`),recovered:n(`The job recovers
作业恢复`),missed:n(`A run is missed
错过运行`),late:n(`A run is late
运行延迟`),success:n(`A run succeeds
运行成功`)},i=({items:l})=>{let c=l.filter(m=>!m.spec.every);return c.length===0?t(W,{children:n(`This namespace has no receivers.
此命名空间没有接收方。`)}):c.map(({spec:{name:m,kind:d,on:u=[]}})=>{let p=e.receivers?.findIndex(f=>f.name===m)??-1;return t(Fe,{title:m,problems:r(`receiver ${p}`),children:t(_t,{label:n(`Notify {name} ({kind}) when:
在以下情况通知 {name}（{kind}）：`,{name:m,kind:d}),children:Object.entries(a).map(([f,h])=>t(Ee,{label:h,checked:yn(e.receivers?.[p]??{},u,f),onChange:y=>o({receivers:ms(e.receivers,m,u,f,y)})},f))})},m)})};return t(L,{title:n(`Alerts
告警`),actions:t(E,{action:yo(e.namespace)}),children:t(M,{of:s,children:i})})}function Mi(e=""){if(/^\w+$/.test(e))return n(`Scripts read it as {variable}.
脚本中通过 {variable} 读取。`,{variable:`$ROTA_PARAM_${e.toUpperCase()}`})}function fs({spec:{params:e=[]},change:o,problemsOf:r}){let s=()=>o({params:[...e,{name:Po("param",e),default:""}]}),a={"":n(`Text
文本`),number:n(`Number
数字`),bool:n(`True or false
布尔值`)};return t(L,{title:n(`Parameters
参数`),actions:t("button",{onClick:s,children:n(`Add a parameter
添加参数`)}),children:[e.length===0&&t(W,{children:n(`A parameter is a value that you can set when you start the job.
参数是启动作业时可以设置的值。`)}),e.map((i,l)=>{let c=m=>o({params:Ve(e,l,m)});return t(Fe,{title:`${n(`Parameter
参数`)} ${l+1}`,problems:r(`param ${l}`),onRemove:()=>o({params:Ue(e,l)},!0),children:[t(Y,{label:n(`Parameter name
参数名称`),name:"param",value:i.name,hint:Mi(i.name),onChange:m=>c({name:m})}),t(Ge,{label:n(`Type
类型`),name:"type",value:i.type==="string"?"":i.type??"",options:a,onChange:m=>c({type:m})}),!i.required&&t(Y,{label:n(`Default value
默认值`),name:"default",value:i.default,onChange:m=>c({default:m})}),t(Y,{label:n(`Description
描述`),name:"param-description",wide:!0,value:i.description,onChange:m=>c({description:m})}),t(Ee,{label:n(`Required
必填`),checked:i.required,onChange:m=>c({required:m,default:m?void 0:""})})]},l)})]})}var Bi=100;function hs(e){let o=JSON.stringify(e),[r,s]=v({of:"",text:""});oe(()=>{let m=!1,d=()=>{dn(JSON.parse(o)).then(p=>m||s({of:o,text:p}),p=>{m||(s(f=>({...f,of:o,error:H(p)})),no(H(p))&&(u=setTimeout(d,gt)))})},u=setTimeout(d,Bi);return()=>{m=!0,clearTimeout(u)}},[o]);let{plan:a,error:i,request:l,answered:c}=ko({name:cn,text:r.text,variables:""},"");return r.error?{text:r.text,error:r.error,current:r.of===o}:{text:r.text,plan:a,error:i,current:r.of===o&&c===l}}function gs({spec:{namespace:e="",name:o},reviewed:{text:r,plan:s,error:a,current:i},base:l,blocked:c,onSaved:m,onDiscard:d}){let[u,p]=v({}),f=s?.jobs[0],h=l===0&&f!==void 0&&f.action!=="create",y=c||(h?n(`A job with this name already exists. Choose another name.
已存在同名作业，请换一个名称。`):""),g=async()=>{p({busy:!0}),await $("PUT","/v1/jobs",{...s?.apply,expect:[{job:f?.job??{namespace:e,name:o},version:l}]}),Xt(),m()},w=t(oo,{class:"primary save",off:!i||!s||!Dt(s)||y!==""||u.busy,denied:Ae({to:"apply",namespace:e}),onClick:()=>{g().catch(P=>p({error:H(P).message}))},children:n(`Save
保存`)});return t("div",{class:"stack review",children:[t(L,{title:n(`Planned changes
保存后的效果`),actions:w,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":n(`Planned changes
保存后的效果`),"aria-busy":!i,children:[u.error&&t(k,{tone:"bad",children:u.error}),y&&t(W,{children:y}),!y&&a&&(a.diagnostics.length>0?t(wn,{of:a.diagnostics}):t(k,{tone:"bad",children:a.message})),!y&&s&&t(Co,{plan:s})]})}),t(L,{title:n(`Job file
作业文件`),actions:d&&t("button",{onClick:d,children:n(`Discard changes
放弃修改`)}),children:t("pre",{tabIndex:0,role:"group","aria-label":n(`Job file
作业文件`),children:r})})]})}var Ro=["MON","TUE","WED","THU","FRI","SAT","SUN"],zi=/^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;function bs({cron:e="",every:o,at:r}){let[s,a="0",i="9",l="*",c="*"]=zi.exec(e)??[],m={time:`${i.padStart(2,"0")}:${a.padStart(2,"0")}`,days:c==="*"?Ro.slice(0,5):c.split(","),day:l==="*"?"1":l};return o||r?{...m,repeat:o?"interval":"at"}:!s||l!=="*"&&c!=="*"?{...m,repeat:"cron"}:{...m,repeat:c!=="*"?"weekly":l!=="*"?"monthly":"daily"}}function ys(e,{time:o,days:r,day:s}){let[a=0,i=0]=o.split(":").map(Number),l=e==="monthly"?s:"*",c=e==="weekly"?Ro.filter(m=>r.includes(m)).join():"*";return o&&l&&c?`${i} ${a} ${l} * ${c}`:""}var Wi=["UTC",...Intl.supportedValuesOf("timeZone")],vn=()=>({cron:"0 9 * * *",timezone:Intl.DateTimeFormat().resolvedOptions().timeZone});function qi({spec:e,schedule:{cron:o,timezone:r=e.timezone}}){let s={expr:o,tz:r,n:3,lang:ue.value,job:e.name,namespace:e.namespace},{data:a}=x(o?N("/v1/cron",s):null);return t("p",{class:"wide upcoming",role:"status",children:[a&&t("strong",{children:`${a.words} (${a.timezone})`}),a?.times.map(({time:i})=>t("time",{dateTime:i,children:Tr(Date.parse(i),mr(a.timezone))},i))]})}function Vi({schedule:e,change:o}){let[{repeat:r,...s},a]=v(()=>bs(e)),i=(c,m=r)=>{a({...s,...c,repeat:m});let d=m==="cron"?e.cron??"":ys(m,{...s,...c}),u={at:void 0,every:void 0,from:void 0,cron:void 0};o(m==="interval"?{...u,every:"1h",day_match:void 0}:{...u,cron:d})},l={daily:n(`Every day
每天`),weekly:n(`Every week
每周`),monthly:n(`Every month
每月`),interval:n(`At an interval
按固定间隔`),cron:n(`Cron expression
Cron 表达式`),...r==="at"&&{at:n(`At fixed times
在指定时间`)}};return t(b,{children:[t(Ge,{label:n(`Repeat
重复`),name:"repeat",value:r,options:l,onChange:c=>i({},c)}),r==="monthly"&&t(Y,{label:n(`Day of the month
每月几号`),name:"day",type:"number",value:s.day,onChange:c=>i({day:c})}),["daily","weekly","monthly"].includes(r)&&t(Y,{label:n(`Time of day
时间`),name:"time",type:"time",value:s.time,onChange:c=>i({time:c})}),r==="interval"&&t(dt,{label:n(`Interval
间隔`),name:"every",value:e.every,onChange:c=>o({every:c})}),r==="cron"&&t(Y,{label:n(`Expression
表达式`),name:"cron",placeholder:"*/15 9-17 * * MON-FRI",value:e.cron,onChange:c=>o({cron:c})}),t(Y,{label:n(`Time zone
时区`),name:"timezone",list:"zones",value:e.timezone,onChange:c=>o({timezone:c})}),r==="weekly"&&t(_t,{label:n(`Days of the week
星期`),children:Ro.map((c,m)=>t(Ee,{label:it(`2024-01-0${m+1}`,{weekday:"short"}),checked:s.days.includes(c),onChange:d=>i({days:St(s.days,c,d)})},c))})]})}function ws({spec:e,change:o,problemsOf:r}){let{schedules:s=[]}=e,a=t("button",{onClick:()=>o({schedules:[...s,vn()]}),children:n(`Add a schedule
添加计划`)});return t(L,{title:n(`Schedule
计划`),actions:a,children:[s.length===0&&t(W,{children:n(`The job has no schedule.
此作业没有计划。`)}),s.map((i,l)=>t(Fe,{title:`${n(`Schedule
计划`)} ${l+1}`,problems:r(`schedule ${l}`),onRemove:()=>o({schedules:Ue(s,l)},!0),children:[t(Vi,{schedule:i,change:c=>o({schedules:Ve(s,l,c)})}),i.cron&&t(qi,{spec:e,schedule:i})]},l)),t("datalist",{id:"zones",children:Wi.map(i=>t("option",{value:i},i))})]})}function Ui([e,o],r){let s=/^\$\{secrets\.([^}]+)\}$/.exec(o)?.[1];return{name:e,value:s??o,secret:s!==void 0,key:r}}function vs({task:e,change:o}){let[r,s]=v(()=>Object.entries(e.env??{}).map(Ui)),a=l=>{s(l);let c=l.filter(({name:m,value:d,secret:u})=>m&&(d||!u));o({env:Object.fromEntries(c.map(({name:m,value:d,secret:u})=>[m,u?`\${secrets.${d}}`:d]))})},i=()=>s([...r,{name:"",value:"",secret:!1,key:(r.at(-1)?.key??0)+1}]);return t(b,{children:[r.map(({name:l,value:c,secret:m,key:d},u)=>{let p=y=>a(Ve(r,u,y)),f=m?Y:He,h=l!==""&&r.slice(u+1).some(y=>y.name===l);return t("div",{class:"wide row",children:[t(Y,{label:n(`Variable
变量`),name:"env",value:l,hint:h?n(`A later row replaces this variable.
后面的同名变量会覆盖此变量。`):void 0,onChange:y=>p({name:y})}),t(f,{label:m?n(`Name of the secret
机密名称`):n(`Value
值`),name:"env-value",value:c,onChange:y=>p({value:y})}),t(Ee,{label:n(`From a secret
取自机密`),checked:m,onChange:y=>p({secret:y,value:""})}),t("button",{class:"link",onClick:()=>a(Ue(r,u)),children:n(`Remove
移除`)})]},d)}),t("p",{class:"wide",children:t("button",{class:"link",onClick:i,children:n(`Add an environment variable
添加环境变量`)})})]})}var ks=()=>ft.value?.as?.[0],kn=e=>({name:e,driver:"shell",user:ks()}),Ao=({driver:e=""})=>["","shell","exec","podman"].includes(e);function Hi({task:{args:e=[]},change:o}){return t(b,{children:[e.map((r,s)=>t("div",{class:"wide row",children:[t(He,{label:n(`Argument {n}
命令行参数 {n}`,{n:s+1}),name:"arg",value:r,onChange:a=>o({args:e.with(s,a)})}),t("button",{class:"link",onClick:()=>o({args:Ue(e,s)},!0),children:n(`Remove
移除`)})]},s)),t("p",{class:"wide",children:t("button",{class:"link",onClick:()=>o({args:[...e,""]}),children:n(`Add an argument
添加命令行参数`)})})]})}function Gi({task:e,change:o}){let{http:r,container:s}=e,a={name:"command",value:e.command,onChange:i=>o({command:i})};if(r){let i=Object.fromEntries(["POST","PUT","PATCH","DELETE","GET"].map(l=>[l,l]));return t(b,{children:[t(Ge,{label:n(`Method
请求方法`),name:"method",value:r.method??"",options:{"":n(`Default
默认`),...i},onChange:l=>o({http:{...r,method:l}})}),t(He,{label:"URL",name:"url",wide:!0,value:r.url,onChange:l=>o({http:{...r,url:l}})}),t(He,{label:n(`Request body
请求体`),name:"body",rows:2,value:r.body,onChange:l=>o({http:{...r,body:l}})})]})}return e.driver==="shell"?t(He,{...a,label:n(`Script
脚本`),rows:3}):Ao(e)?t(b,{children:[s&&t(He,{label:n(`Image
镜像`),name:"image",wide:!0,value:s.image,onChange:i=>o({container:{...s,image:i}})}),t(He,{...a,label:n(`Program
程序`),wide:!0}),t(Hi,{task:e,change:o})]}):t("p",{class:"wide muted",children:n(`The settings of this type of task can only be edited as HCL.
此类任务的设置只能以 HCL 编辑。`)})}function Qi({task:e,change:o}){let{retry:r}=e,s=a=>o({retry:a?{...r,attempts:Math.trunc(Number(a))}:void 0});return t(b,{children:[t(dt,{label:n(`Timeout
超时`),name:"timeout",value:e.timeout,onChange:a=>o({timeout:a})}),t(Y,{label:n(`Attempts, including the first
尝试次数（含首次）`),name:"attempts",type:"number",value:r?.attempts?.toString(),onChange:s}),(r?.attempts??0)>1&&t(dt,{label:n(`Wait before the first retry
首次重试前等待`),name:"backoff",value:r?.backoff,onChange:a=>o({retry:{...r,backoff:a}})})]})}function Ki({spec:e,change:o,at:r}){let[s,a]=v(e.tasks?.[r]?.name??""),i=m=>m!==""&&!e.tasks?.some((d,u)=>u!==r&&d.name===m),l=m=>{a(m),i(m)&&o(bn(e,r,m))},c=i(s)?void 0:n(`Each task needs its own name. This task is still named {name}.
任务名称不能为空或重复。此任务仍名为 {name}。`,{name:e.tasks?.[r]?.name??""});return t(Y,{label:n(`Task name
任务名称`),name:"task",value:s,hint:c,onChange:l})}function xs({spec:e,change:o,problemsOf:r}){let{tasks:s=[]}=e,a=()=>{let l=s.slice(-1).map(({name:c=""})=>c);o({tasks:[...s,{...kn(Po("task",s)),depends_on:l}]})},i={shell:n(`Shell script
Shell 脚本`),exec:n(`Program
程序`),http:n(`HTTP request
HTTP 请求`),podman:n(`Container
容器`)};return t(L,{title:n(`Tasks
任务`),actions:t("button",{onClick:a,children:n(`Add a task
添加任务`)}),children:s.map((l,c)=>{let m=(p,f)=>o({tasks:Ve(s,c,p)},f),d=s.length>1?()=>o(bn(e,c),!0):void 0,u=l.driver||"exec";return t(Fe,{title:`${n(`Task
任务`)} ${c+1}`,problems:r(`task ${c}`),onRemove:d,children:[t(Ki,{spec:e,change:o,at:c}),t(Ge,{label:n(`Type
类型`),name:"driver",value:u,options:u in i?i:{},onChange:p=>m(is(l,p,ks()))}),Ao(l)&&t(Y,{label:n(`Run as user
运行用户`),name:"user",value:l.user,onChange:p=>m({user:p})}),t(Gi,{task:l,change:m},u),Ao(l)&&t(vs,{task:l,change:m}),s.length>1&&t(_t,{label:n(`Starts after
在这些任务之后启动`),children:s.map(({name:p=""},f)=>f!==c&&t(Ee,{label:p,checked:l.depends_on?.includes(p),onChange:h=>m({depends_on:St(l.depends_on,p,h)})},f))}),(Ao(l)||l.http)&&t(Qi,{task:l,change:m})]},c)})})}var Zi=50,Xi=({tasks:e=[]})=>e.length<=Zi&&e.every(({shards:o})=>o?.range?.every(Number.isSafeInteger)??!0);function Yi({spec:e,change:o,problemsOf:r,isNew:s}){let a={"":n(`Default: skip a scheduled run
默认：跳过计划的运行`),forbid:n(`Skip the new run
跳过新的运行`),queue:n(`Start the new run afterwards
等它结束后再运行`),replace:n(`Stop the earlier run
停止上次运行`),allow:n(`Run both
同时运行`)},i={rows:e.description?.includes(`
`)?1:void 0,value:e.description};return t(L,{title:n(`Job
作业`),children:t(Fe,{title:n(`Job
作业`),problems:r("job"),children:[t(Y,{label:n(`Name
名称`),name:"name",readOnly:!s,value:e.name,onChange:l=>o({name:l})}),t(Y,{label:n(`Namespace
命名空间`),name:"namespace",readOnly:!s,value:e.namespace,onChange:l=>o({namespace:l})}),t(Y,{...i,label:n(`Description
描述`),name:"description",wide:!0,onChange:l=>o({description:l})}),t(Ge,{label:n(`If a run is still active
上次运行尚未结束时`),name:"overlap",value:e.overlap??"",options:a,onChange:l=>o({overlap:l})}),t(dt,{label:n(`Timeout of a whole run
整次运行的超时`),name:"run-timeout",value:e.timeout,onChange:l=>o({timeout:l})})]})})}function el({job:e,original:o,reload:r}){let s=`form ${e}`,[a,i]=v(()=>Gt("sessionStorage",s)),[l,c]=v(0);ve(()=>Oe("sessionStorage",s,a),[s,a]);let{spec:m,base:d}=a??o,u=hs(cs(m,o.spec)),p=So(e),[f]=p,h=f!==void 0&&(f.version>d||!!f.deleted_at),y=!m.name||(m.tasks?.some(ls)??!0),g=u.current&&!y?u.error?.diagnostics??[]:[],w={spec:m,change:(ie,ee)=>{i((we=o)=>({...we,spec:{...we.spec,...ie}})),ee&&c(l+1)},problemsOf:ie=>g.filter(({line:ee})=>ee>0&&ds(u.text,ee)===ie)},P=()=>{Oe("sessionStorage",s,void 0),r()},B=()=>{Oe("sessionStorage",s,void 0),Ke(n(`Saved.
已保存。`)),ae(_e(S(u.plan?.jobs[0]?.job??{namespace:"",name:""})))},Q=h?n(`The job was changed or deleted after you opened it, so this form cannot be saved.
打开表单后，此作业已被修改或删除，因此无法保存。`):"";return t(b,{children:[t(_o,{versions:p,form:!0}),h&&t(k,{tone:"bad",children:[Q," ",t("button",{class:"link",onClick:P,children:n(`Discard my changes and reload
放弃我的更改并重新加载`)})]}),t("div",{class:"columns uneven job-form",children:[t("div",{class:"stack",children:[t(Yi,{...w,isNew:d===0}),t(ws,{...w}),t(xs,{...w}),t(fs,{...w}),t(ps,{...w})]},l),t(gs,{spec:m,reviewed:u,base:d,blocked:Q||(y?n(`Enter a name for the job, and the work of each task.
请填写作业名称和每个任务要执行的内容。`):""),onSaved:B,onDiscard:a&&P})]})]})}function tl({job:e,reload:o}){let[r,s]=v({});return oe(()=>{if(!e){s({data:{base:0,spec:{namespace:eo(),schedules:[vn()],tasks:[kn("main")]}}});return}mn(e).then(({spec:a={},version:i})=>s({data:{spec:a,base:i}}),a=>s({error:H(a)}))},[e]),t(M,{of:r,children:a=>Xi(a.spec)?t(el,{job:e,original:a,reload:o}):t(k,{tone:"info",children:n(`This job is too large for the form. Edit it as HCL.
此作业太大，无法使用表单。请以 HCL 编辑。`)})})}function ol(){let e=T("job"),[o,r]=v(0),s=t("a",{class:"button",href:N("/ui/apply",{job:e}),children:n(`Edit as HCL
以 HCL 编辑`)});return t(j,{title:e?n(`Edit {job}
编辑 {job}`,{job:X(e)}):n(`New job
新建作业`),actions:s,children:ct.value?t(tl,{job:e,reload:()=>r(o+1)},[ct.value,e,o].join()):t(pe,{})})}var nl=250;function Pt({dryRun:e}){let o=te(null),[r,s]=v(),[a,i]=v(!0);return oe(()=>{let l=o.current?.closest("form");if(!l)return;let[c,m]=[0,0],d=async()=>{let p=m,f=l.checkValidity()?await e(new FormData(l)).catch(h=>t(k,{tone:"warn",children:H(h).message})):n(`Fill in the required fields to see a preview.
填写必填项后显示预览。`);p===m&&(s(f),i(!1))},u=()=>{m++,i(!0),clearTimeout(c),c=setTimeout(()=>{d()},nl)};return d(),l.addEventListener("input",u),()=>{clearTimeout(c),l.removeEventListener("input",u)}},[e]),t("div",{class:"preview",ref:o,"aria-live":"polite","aria-busy":a,children:[t("h3",{children:n(`Preview
预览`)}),r]})}var xn=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"],Lo=10;function rl({job:e}){let o=S(e),r=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return t("p",{children:[X(o),": ",t(C,{at:e.first,job:o})," – ",t(C,{at:e.last,job:o})," ",r>0&&n(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:r})," ",mo(e.note??"",o)]})}function Tn(e){let o=s=>e.reduce((a,i)=>a+i[s],0),r=e.flatMap(s=>s.jobs);return t(b,{children:[t("p",{children:[t("strong",{children:n(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:o("queued")})})," ",o("left_out")>0&&n(`Times left out because they may have run already: {n}.
因可能已运行而略过的时间：{n} 个。`,{n:o("left_out")})]}),r.slice(0,Lo).map((s,a)=>t(rl,{job:s},a)),r.length>Lo&&n(`and {n} more
另有 {n} 项`,{n:r.length-Lo})]})}function Cn({queued:e,jobs:o}){if(e===0)throw new re(o[0]?.note??n(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`))}var Cs=({zone:e})=>t(b,{children:[t("div",{class:"columns",children:[t(tn,{name:"from",label:n(`From
从`),zone:e,required:!0}),t(tn,{name:"to",label:n(`Until
至`),zone:e,hint:n(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(q,{name:"parallel",type:"number",min:1,placeholder:"1",label:n(`Concurrent runs
并发运行数`),hint:n(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),Ss=(e,o)=>({from:on(e,"from",o),to:on(e,"to",o),parallel:U(e,"parallel")});function _s(e){let o=S(e),r=G(o),s=e.spec?.params??[],a=(l,c)=>{let m=U(l,"times"),d={...Ss(l,r),again:m==="again",failed:m==="failed",dry_run:c};return $("POST",V(o,"/backfill",d),{params:wr(l,s)})},i=l=>a(l,!1).then(Cn);return{verb:n(`Backfill
回填`),icon:"play",body:t(b,{children:[t("p",{children:n(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(Cs,{zone:r}),t(fe,{name:"times",label:n(`Times to run
要运行的时间`),options:[["",n(`Times that have had no run
尚未运行的时间`)],["failed",n(`Times whose latest run failed
最近一次运行失败的时间`)],["again",n(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(yr,{params:s}),t(Pt,{dryRun:async l=>Tn([await a(l,!0)])})]}),targets:e.schedules.length>0?[{name:X(o),requires:so(o),perform:i}]:[]}}var Ps=e=>({verb:n(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:n(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),targets:[{name:X(e),requires:so(e),perform:()=>$("DELETE",V(e,"/backfill"))}]});function No(e,o,r){let s=e.namespace==="*",a=(i,l)=>{let c=Xe(i,"namespace")??e.namespace,m={...e,...Ss(i,r),namespace:c,reason:U(i,"reason"),dry_run:l};return $("POST",N("/v1/heal",m))};return{verb:n(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(b,{children:[t("p",{children:n(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),s&&t(q,{name:"namespace",label:n(`Namespace
命名空间`),defaultValue:Yt("*"),hint:n(`* means all namespaces.
* 表示所有命名空间。`)}),t(Cs,{zone:r}),t(fe,{name:"reason",label:n(`Reason
原因`),options:[["",n(`Any reason except calendar, shadow and restored
除日历排除、影子模式和从备份恢复外的所有原因`)],...xn.map(i=>[i,_(i)])]}),t(Pt,{dryRun:async i=>Tn([await a(i,!0)])})]}),targets:[{name:o,requires:{to:"operate",namespace:s?void 0:e.namespace},perform:i=>a(i,!1).then(Cn)}]}}function Ts({namespace:e,job:o,reason:r,scheduled_at:s,until:a},i){let l=Ot(O(a??s)+1);return $("POST",N("/v1/heal",{namespace:e,job:o,reason:r,from:s,to:l,dry_run:i}))}function $o(e){let o=e.filter(s=>s.outcome==="skipped"&&(s.healed??0)<(s.count??1)),r=o.reduce((s,a)=>s+(a.count??1)-(a.healed??0),0);return{verb:n(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(b,{children:[t("p",{children:n(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),o.length>Lo?t("p",{children:n(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:r})}):t(Pt,{dryRun:async()=>Tn(await Promise.all(o.map(s=>Ts(s,!0))))})]}),targets:o.map(s=>({name:`${X(S(s))} ${Be(O(s.scheduled_at),G(S(s)))}`,requires:so(S(s)),perform:()=>Ts(s,!1).then(Cn)}))}}function Rs({id:e,job:o}){let{namespace:r,name:s}=je(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=le(a,{namespace:r},{on:["run","audit"],every:5e3}),l=i.rows?.some(m=>m.queued)||i.data?.next_page_token,c=o&&t(b,{children:[t(E,{action:_s(o)}),o.schedules.length>0&&t(E,{action:No({namespace:r,job:s},X(e),G(e))}),l&&t(E,{action:Ps(e)})]});return t(L,{title:n(`Runs for past times
为过去的时间运行`),actions:c,children:t(Pe,{label:n(`Backfills
回填`),list:i,columns:[{title:n(`Due
计划时间`),width:ne,cell:m=>t(C,{at:m.time,job:e})},{title:n(`State
状态`),width:124,cell:m=>t(A,{state:m.queued?"queued":m.result??"started"})},{title:n(`Run
运行`),width:134,cell:m=>t(Z,{id:m.run_id})},{title:n(`Trigger
触发方式`),width:100,show:"minor",cell:m=>_(m.trigger)},{title:n(`Details
详情`),cell:m=>t(I,{text:m.blocked??Ce(m.by),job:e})}],keyOf:m=>m.time??"",empty:n(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}var $s=ja(Ls(),1);var al=/[\x00-\x08\x0a-\x1f]/g,Ns=e=>e.replace(al,o=>String.fromCharCode(9216+o.charCodeAt(0))),il=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function nt({text:e}){return e.includes("\x1B[")?t(b,{children:$s.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:o,fg:r,decorations:s},a)=>t("span",{"data-colour":il(r),class:s.includes("bold")?"bold":void 0,children:Ns(o)},a))}):t(b,{children:Ns(e)})}var ll=e=>e.split(Sr).map((o,r)=>r%2?t(Z,{id:o},r):o),cl=/(?<=: |：)(rota .*?)(?=\. [A-Z]|。|\.?$)/s;function Es({text:e,job:o}){return/^(Last output: |最后输出：)/.test(e)?t(nt,{text:e}):t(b,{children:e.split(cl).map((r,s)=>s%2?t("code",{children:r},s):ll(mo(r,o)))})}function Rt({why:e,job:o}){return t("div",{class:"explanation",children:e.lines.map((r,s)=>{let{label:a="",cause:i}=e.untranslated?.find(c=>c.line===s)??{},l=i?`${a}：${uo(i)}`:r;return t("p",{children:[t(Es,{text:l,job:o}),i&&!l.includes(i.text)&&t("small",{class:"muted",lang:"en",children:t(Es,{text:i.text,job:o})})]},s)})})}var Eo=(e,o)=>`${e}@${o??""}`;function ml({fire:e}){let o=S(e),r={from:e.scheduled_at,to:Ot(O(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=x(V(o,"/times",r));return t(M,{of:s,children:({times:a,count:i})=>t(b,{children:[t(J,{label:n(`Due times
计划时间`),columns:[{title:n(`Due times
计划时间`),cell:l=>t(C,{at:l,job:o})}],rows:a,keyOf:String,empty:n(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:n(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function dl({job:e,at:o}){let r={on:["fire","run"],job:e},s=x(V(e,"/why",{at:o,lang:ue.value}),r),i=x(V(e,"/fires",{from:o,to:Ot(O(o)+1),per_page:10}),r).data?.items.find(l=>O(l.scheduled_at)===O(o));return t(b,{children:[t(me,{rows:[[n(`Job
作业`),t(Te,{id:e})],[n(`Due
计划时间`),t(C,{at:o,job:e})],[n(`Until
至`),i?.until&&t(C,{at:i.until,job:e})],[n(`Run
运行`),i?.run_id&&t(Z,{id:i.run_id})],[n(`Healed by
补跑`),i?.healed_by&&t(Z,{id:i.healed_by})]]}),t(M,{of:s,children:l=>t(Rt,{why:l,job:e})}),i?.until&&t(ml,{fire:i}),t("div",{class:"actions",children:i&&t(E,{primary:!0,action:$o([i])})})]})}function Fo(){let[e,o]=T("open").split("@");return!e||!o||!/^\d{4}-/.test(o)||!dr(o,0)?null:t(Qe,{title:n(`A due time of {job}
{job} 的一次计划`,{job:X(e)}),wide:!0,onClose:()=>ae(F({open:null})),children:t(dl,{job:e,at:o},T("open"))})}var Fs=26,ul=4,pl=["25","50","200"],Oo=e=>`${e.due??""} ${e.run_id??""}`,Pn=(e,o,r)=>o.run_id&&o.cells?pt(o.run_id,{task:r}):F({open:Eo(e,o.due)});function At({started_at:e,ended_at:o,state:r}){return e&&(o??r==="running")?(O(o)||Re())-O(e):0}function fl(e){let o=e.flatMap(r=>r.state==="succeeded"?At(r):[]).sort((r,s)=>r-s);return o[o.length>>1]??0}function _n(e,o){let{due:r,state:s,reason:a,cause:i,count:l}=o;return[...[Be(O(r),G(e)),_(s||"undecided"),a&&_(a),l>1&&`×${l}`],At(o)>0&&be(At(o)),i&&_r(i,e)].filter(Boolean).join(" · ")}function Os({state:e,to:o,label:r,stop:s}){let{tone:a,icon:i}=Me(e);return t("a",{class:`cell ${a}`,href:o,title:r,"aria-label":r,tabIndex:s?0:-1,"data-state":e,children:t(ce,{name:i})})}function hl({id:e,grid:{tasks:o,columns:r}}){let s=r.toReversed(),a=te(null);ve(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=po(a,o.length,Fs),c=Math.max(1,...s.map(At)),m=G(e),d=g=>g>0&&t("tr",{"aria-hidden":!0,style:{height:`${g*Fs}px`}}),p=(O(s.at(-1)?.due)-O(s[0]?.due))/s.length,[f,h]=p>5*36e5?[5,10]:p>15e3?[11,16]:[11,19],y=(g,w,P)=>{let B=g.state==="skipped",Q=B?nn(g.state,g.reason):g.cells?.[w],ie=`${P}: ${B?_n(e,g):`${Be(O(g.due),m)} · ${_(Q??"")}`}`;return t("td",{children:Q&&t(Os,{state:Q,to:Pn(e,g,P),label:ie})},Oo(g))};return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":n(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:c>1?be(c):n(`Duration
耗时`)}),s.map(g=>t("td",{title:_n(e,g),children:t("span",{class:Me(g.state).tone,style:{height:`${At(g)/c*100}%`}})},Oo(g)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:n(`Due
计划时间`)}),s.map((g,w)=>t("td",{children:w%ul===0&&t("span",{children:Ie(O(g.due),m).slice(f,h)})},w))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:n(`Outcome
结果`)}),s.map((g,w)=>t("th",{scope:"col",children:t(Os,{state:nn(g.state,g.reason),to:Pn(e,g),label:_n(e,g),stop:w===s.length-1})},Oo(g)))]})]}),t("tbody",{children:[d(i),o.slice(i,l).map((g,w)=>t("tr",{children:[t("th",{scope:"row",title:g,children:g}),s.map(P=>y(P,i+w,g))]},g)),d(o.length-l)]})]})})}var js={factor:1.5,by:1e3};function gl(e,o){let r=s=>{let a=At(s);return a?t("span",{class:"spaced",children:[t(Ne,{from:s.started_at,to:s.ended_at}),o>0&&a>o*js.factor&&a>o+js.by&&t("small",{class:"warn-text",children:n(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/o*10)/10})})]}):t(ye,{})};return[{title:n(`Due
计划时间`),width:ne,cell:s=>t("a",{href:Pn(e,s),children:t(C,{at:s.due,job:e})})},{title:n(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(ao,{state:s.state,reason:s.reason}),s.count>1&&`×${D(s.count)}`]})},{title:n(`Duration
耗时`),width:170,cell:r},{title:n(`Cause
原因`),cell:s=>t(wt,{of:s.state==="failed"||s.state==="cancelled"?{failure:s.cause}:s,job:e})}]}function Ds({id:e}){let o=Math.min(ke("runs")||50,1e3),r={on:["run","fire","job"],job:e},s=x(V(e,"/grid",{runs:o}),r),a=x(V(e,"/why",{lang:ue.value}),{...r,every:5e3}).data,i=fl(s.data?.columns??[]),l=t(b,{children:[i>0&&t("span",{class:"muted",children:n(`Usually takes {duration}
通常耗时 {duration}`,{duration:be(i)})}),t($e,{label:n(`Due times
计划时间`),value:String(o),options:pl.map(c=>[c,c]),onChange:c=>ae(F({runs:c}))})]});return t(b,{children:[t(L,{title:n(`Recent due times
最近的计划时间`),actions:l,children:t(M,{of:s,children:c=>c.columns.length===0?t(W,{children:n(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(hl,{id:e,grid:c})})}),!!s.data?.columns.length&&t(J,{label:n(`Due times
计划时间`),columns:gl(e,i),rows:s.data.columns,keyOf:Oo,empty:""}),a&&t(L,{title:n(`Current status
当前情况`),children:t(Rt,{why:a,job:e})}),t(Fo,{})]})}var Jt={width:176,height:44},jo={x:56,y:14},Do=16,bl=2e4;function Rn(e){let o=new Map(e.map(({name:r},s)=>[r,s]));return e.map(({depends_on:r=[]})=>[...new Set(r)].flatMap(s=>o.get(s)??[]))}function An(e){let o=e.map(()=>0),r=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(c=>s[c]?.push(l)));let a=r.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])o[l]=Math.max(o[l]??0,(o[i]??0)+1),(r[l]=(r[l]??0)-1)===0&&a.push(l);return o}function yl(e){for(let r of e)r.y=r.sources.reduce((s,a)=>s+a.y,0)/(r.sources.length||1);e.sort((r,s)=>r.y-s.y);let o=[];e.forEach((r,s)=>{let a={first:s,count:1,top:r.y-r.height/2,height:r.height};for(let i;(i=o.at(-1))&&i.top+i.height>a.top;o.pop()){let l=i.count+a.count,c=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:c,height:i.height+a.height}}o.push(a)});for(let r of o){let s=r.top;for(let a of e.slice(r.first,r.first+r.count))a.y=s+a.height/2,s+=a.height}}function Ln(e,o=[]){let r=Rn(e),s=An(r),a=[],i=[];s.forEach((y,g)=>i[y]=Math.max(i[y]??Jt.width,o[g]??0));let l=[Do];for(let y of i)l.push((l.at(-1)??0)+y+jo.x);let c=(y,g,w)=>{let P={x:l[y]??0,y:0,width:i[y]??0,height:g,sources:w};return(a[y]??=[]).push(P),P},m=s.map(y=>c(y,Jt.height+jo.y,[])),d=0,u=r.flatMap((y,g)=>y.map(w=>{let[P=0,B=0]=[s[w],s[g]],Q=[],ie=m.slice(w,w+1);if(d+B-P<=bl)for(let ee=P+1;ee<B;ee++,d++)Q.push(...ie=[c(ee,jo.y,ie)]);return m[g]?.sources.push(...ie),{from:w,to:g,through:Q}}));a.forEach(yl);let p=a.flat(),f=p.reduce((y,g)=>Math.min(y,g.y-g.height/2),0)-Do;for(let y of p)y.y-=f;let h=p.reduce((y,g)=>Math.max(y,g.y+g.height/2),0)+Do;return{places:m,edges:u,width:(l.at(-1)??0)-jo.x+Do,height:h}}var Js=300,Is=100,Nn=e=>e.replace(/\d+/g,"*");function Ms(e){let o=Rn(e),r=An(o),s=Math.ceil((r.reduce((c,m)=>Math.max(c,m),0)+1)/Is),a=e.map(({name:c},m)=>`${r[m]??0} ${Nn(c)}`),i=new Set(a).size<=Is?a:r.map(c=>String(Math.floor(c/s))),l=new Map;return i.forEach((c,m)=>{let d=l.get(c)??{members:[],stems:new Set,before:new Set};l.set(c,d),d.members.push(m),d.stems.add(Nn(e[m]?.name??""));for(let u of o[m]??[])i[u]!==c&&d.before.add(i[u]??"")}),[...l].map(([c,{members:m,stems:d,before:u}])=>{let p=e[m[0]??0]?.name??"",f=m.length===1?p:d.size===1?Nn(p):`${p}, …`;return{name:c,label:f,members:m,depends_on:[...u]}})}var En=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped"];function wl(e){let o=En.find(r=>e.some(s=>s.state===r));return o?{state:o,detail:`${D(e.filter(r=>r.state===o).length)} / ${D(e.length)}`}:{detail:n(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var vl=48;function kl(e){let o=document.createElement("canvas").getContext("2d");if(!o)return[];let{fontSize:r,fontFamily:s}=getComputedStyle(document.body);return o.font=`600 ${r} ${s}`,e.map(a=>Math.ceil(o.measureText(a).width)+vl)}function xl(e,o,r){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...o,r]){let c=(s+l.x)/2;i+=`C${c} ${a} ${c} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===r?"m-6 -4l6 4l-6 4":`H${s}`}return i}var Lt=400,$n=600;function Tl({layout:e,boxAt:o}){let r=te(null),s=Lr(r),[a,i]=v(0),[l,c]=v(0);ve(()=>{let h=r.current;h?.scrollTo(0,(e.places[0]?.y??0)-h.clientHeight/2)},[e]);let m={x:a-Lt,y:l-Lt,width:s.width+3*Lt,height:s.height+3*Lt},d=(h,y)=>y.x+y.width>=m.x&&h.x<=m.x+m.width&&Math.max(h.y,y.y)>=m.y&&Math.min(h.y,y.y)<=m.y+m.height,[u,p]=[[],[]];for(let{from:h,to:y,through:g}of e.edges){let[w,P]=[e.places[h],e.places[y]];if(!w||!P||!d(w,P))continue;let B=d(w,w)&&d(P,P)?u:p;B.length<$n&&(B===u||B.length<$n/10||e.edges.length<$n)&&B.push(xl(w,g,P))}let f=({currentTarget:h})=>{i(h.scrollLeft-h.scrollLeft%Lt),c(h.scrollTop-h.scrollTop%Lt)};return t("div",{class:"graph",ref:r,tabIndex:0,role:"group","aria-label":n(`Graph
依赖图`),onScroll:f,children:t("div",{style:{width:`${e.width}px`,height:`${e.height}px`},children:[t("svg",{"aria-hidden":!0,width:m.width,height:m.height,viewBox:`${m.x} ${m.y} ${m.width} ${m.height}`,style:{left:`${m.x}px`,top:`${m.y}px`},children:t("path",{d:[...u,...p].join("")})}),e.places.map((h,y)=>{if(!d(h,h))return null;let{name:g,state:w,detail:P,note:B,to:Q,group:ie}=o(y),{tone:ee,icon:we}=Me(w??""),$t={left:`${h.x}px`,top:`${h.y-Jt.height/2}px`,width:`${h.width}px`,height:`${Jt.height}px`};return t("a",{href:Q,class:`vertex ${ee} ${ie?"group":""}`,style:$t,title:B?`${g}: ${B}`:g,"data-state":w,children:[t(ce,{name:we}),t("strong",{children:g}),t("small",{children:[w&&_(w),P].filter(Boolean).join(" · ")})]},y)})]})})}function Bs({tasks:e,linkOf:o}){return t(J,{label:n(`Tasks
任务`),tall:!0,columns:[{title:n(`Task
任务`),cell:r=>t("a",{href:o(r),children:r.name})},{title:n(`State
状态`),width:160,cell:({state:r})=>r&&t(A,{state:r})},{title:n(`Depends on
依赖`),cell:({depends_on:r=[]})=>r.slice(0,20).join(", ")+(r.length>20?", …":"")}],rows:e,keyOf:({name:r})=>r,empty:""})}function Io({tasks:e,shape:o,linkOf:r}){let s=e.length>Js,a=T("graph")==="table"?"table":s&&T("graph")!=="all"?"groups":"all",{groups:i,layout:l}=st(()=>{let p=a==="groups"?Ms(e):void 0;return a==="table"?{groups:p,layout:Ln([])}:{groups:p,layout:Ln(p??e,kl(p?.map(({label:f})=>f)??e.map(({name:f})=>f)))}},[o,a]),c=p=>p.members.flatMap(f=>e[f]??[]),m=p=>{let f=i?.[p];if(f&&f.members.length>1)return{name:f.label,...wl(c(f)),to:F({group:f.name}),group:!0};let h=e[f?.members[0]??p]??{name:""};return{...h,to:r(h),group:!1}},d=i?.find(({name:p})=>p===T("group")),u=[...s?[["groups",n(`Groups
分组`)]]:[],["all",n(`All tasks
全部任务`)],["table",n(`Table
表格`)]];return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t("span",{class:"muted",children:n(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}),t($e,{label:n(`Graph
依赖图`),value:a,options:u,onChange:p=>ae(F({graph:p,group:null}))})]}),a==="table"?t(Bs,{tasks:e,linkOf:r}):t(Tl,{layout:l,boxAt:m}),d&&t(Bs,{tasks:c(d).sort((p,f)=>En.indexOf(p.state??"")-En.indexOf(f.state??"")),linkOf:r},d.name)]})}function Cl({items:e,state:o,running:r,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:o==="running"?s:void 0;if(!(r>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function Fn(e){let{name:o,depends_on:r,state:s,reason:a,shards:i,done:l,started_at:c,ended_at:m}=e,d=Cl(e),u=e.items?.find(f=>f.wait)?.waiting_cause;if(d)return{name:o,depends_on:r,state:"waiting",detail:_(d),note:u&&uo(u)};if(s==="skipped")return{name:o,depends_on:r,state:s,detail:a,note:a};let p=c&&m?be(O(m)-O(c)):void 0;return{name:o,depends_on:r,state:s,detail:i>1?`${D(l)} / ${D(i)}`:p}}function zs({id:e,job:o}){let{namespace:r,name:s}=je(e),a=N("/v1/runs",{namespace:r,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=x(o?a:null,{on:["run"],job:e}).data?.items??[],l=T("run")||i[0]?.id,c=x(l?ge(l,"",{brief:!0}):null,y=>({on:["run"],run:l,every:y?.state==="running"?700:void 0})),m=c.data,d=m?.tasks?.map(Fn),u=new Map(d?.map(y=>[y.name,y])),p=T("run")&&m?m.version:o?.version,f=p===m?.version?d:o?.spec?.tasks.map(({name:y,depends_on:g,driver:w})=>({...u.get(y)??{name:y,detail:w},depends_on:g}));if(!f)return t(W,{children:n(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let h=i.length>0&&t(b,{children:[m&&m.version!==o?.version&&t("span",{class:"muted",children:n(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(m.version)})}),t(Z,{id:m?.id}),t("select",{"aria-label":n(`Run
运行`),value:T("run"),onChange:y=>ae(F({run:y.currentTarget.value})),children:[t("option",{value:"",children:n(`Latest run
最近一次运行`)}),i.map(y=>t("option",{value:y.id,children:[Be(O(y.scheduled_at??y.created_at),G(e))," · ",_(y.state)]},y.id))]})]});return t(L,{title:n(`Tasks
任务`),actions:h,children:[t(se,{of:c}),t(Io,{tasks:f,shape:`${p??0} ${f.length}`,linkOf:y=>m&&u.has(y.name)?pt(m.id,{task:y.name}):_e(e,"source")})]})}function Sl({id:e,block:o}){let r={expr:o.cron,tz:o.timezone},[s,a]=e.split("/"),i=N("/v1/cron",{...r,namespace:s,job:a,n:1,lang:ue.value}),l=x(o.cron?i:null).data?.words,c=u=>u&&t(C,{at:u,job:e}),m=o.blackout?.map(({cron:u,duration:p,from:f,to:h},y)=>t("div",{children:u?n(`{cron} for {duration}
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
禁止时段`),m]]})}function _l({id:e,shift:o}){let{kind:r,from:s,to:a,affected:i,times:l,timezone:c}=o,m={from:s,to:a,zone:Yo(c),date:it(Ie(Date.parse(o.at),c).slice(0,10),{month:"long",day:"numeric"})},d=r==="gap"?l.length>0?n(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):n(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):n(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`);return t("li",{"data-shift":r,children:[t(A,{state:i?"late":"none",children:_(r)}),t("div",{children:[r==="gap"?n(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,m):n(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,m)," ",i?d:n(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(u=>t(C,{at:u,job:e},u))})]})]})}function qs(e){let o=a=>e.reduce((i,l)=>i+(l[a]??0),0),[r,s]=[o("excluded"),o("blackout")-o("excluded")];return[n(`due {n} time|due {n} times
计划 {n} 次`,{n:o("count")}),s>0?n(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",r>0?n(`{n} excluded by the calendar
{n} 次被日历排除`,{n:r}):""].filter(Boolean)}var Vs=e=>[it(e.date,{dateStyle:"full"}),...qs([e])].join(" · "),Ws={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function Pl({calendar:{days:e,changes:o},chosen:r,today:s}){let a=Math.max(...e.map(d=>d.count)),i=Array.from({length:12},(d,u)=>e.filter(({date:p})=>Number(p.slice(5,7))===u+1)),l=Array.from({length:7},(d,u)=>it(`2024-01-0${u+1}`,{weekday:"narrow"})),c=d=>{let u=r&&d.key in Ws?e[e.indexOf(r)+(Ws[d.key]??0)]:void 0;u&&(d.preventDefault(),De({day:u.date}),d.currentTarget.querySelector(`[value="${u.date}"]`)?.focus())},m=(d,u)=>{let p=o.find(({date:y})=>y===d.date),f=[d.count-d.blackout>a/2?"due most":d.count>d.blackout&&"due",d.blackout>0&&"hatched",p&&"shift"],h=Vs(d)+(p?` · ${_(p.kind)}`:"");return t("button",{value:d.date,class:f.filter(Boolean).join(" "),style:u===0?{gridColumnStart:new Date(d.date).getUTCDay()||7}:void 0,title:h,"aria-label":h,"aria-pressed":d===r,"aria-current":d.date===s?"date":void 0,tabIndex:d===r?0:-1,onClick:()=>De({day:d.date}),children:u+1},d.date)};return t("div",{class:"year",onKeyDown:c,children:i.map((d,u)=>t("div",{class:"month",children:[t("h3",{children:d[0]&&it(d[0].date,{month:"long"})}),l.map((p,f)=>t("small",{"aria-hidden":!0,children:p},f)),d.map(m)]},u))})}function Rl({id:e,day:o}){let r=o.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:Vs(o)}),t("span",{class:"spaced",children:[r.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(C,{at:s,job:e})," ",a&&_(i?"calendar":"blackout")]},s)),o.count>r.length&&n(`and {n} more
另有 {n} 项`,{n:o.count-r.length})]})]})}function Al({id:e}){let o=Ie(Zt.value,G(e)).slice(0,10),r=ke("year")||Number(o.slice(0,4)),s=ur.value==="job"?null:G(),a=x(V(e,"/calendar",{year:r,tz:s}),{on:["job"],job:e,every:36e5}),i=(d,u)=>t("a",{class:"button icon-button",href:F({year:r+d,day:null}),"aria-label":u,title:u,children:t(ce,{name:d<0?"left":"right"})}),l=a.data?.days??[],c=l.find(({date:d})=>d===T("day"))??l.find(({date:d})=>d===o)??l[0],m=t(b,{children:[t("span",{class:"muted",children:[qs(l).join(" · ")," · ",n(`dates in {zone}
按 {zone} 日期`,{zone:Yo(a.data?.timezone??"")})]}),i(-1,n(`Previous year
上一年`)),i(1,n(`Next year
下一年`))]});return t(L,{title:r,actions:m,children:t(M,{of:a,children:d=>t(b,{children:[c&&t(Rl,{id:e,day:c}),t(Pl,{calendar:d,chosen:c,today:o}),t("ul",{class:"legend card-foot","aria-label":n(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",_("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(u=>u.excluded)?n(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):_("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",n(`clock change
时钟调整`)]}),t("li",{children:n(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:d.changes.map(u=>t(_l,{id:e,shift:u},`${u.at} ${u.timezone}`))}),d.notes?.map(u=>t(k,{tone:"info",children:u},u))]})})})}function Us({id:e,job:o}){let r=o?.spec?.schedules??[];return o?r.length===0?t(W,{children:n(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(b,{children:[r.map((s,a)=>t("div",{class:"card padded",children:t(Sl,{id:e,block:s})},a)),t(Al,{id:e})]}):t(W,{children:n(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}function Hs({id:e}){let o=T("form")==="json"?"json":"hcl",r=x(V(e,"/source",{version:ke("version")||null,form:o}),{on:["job"],job:e}),s=r.data,a=[["hcl",n(`Original source
应用时的原文`)],["json",n(`Effective settings
实际生效`)]];return t(L,{title:s?[n(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):n(`Source
源码`),actions:t($e,{label:n(`Source
源码`),value:o,options:a,onChange:i=>ae(F({form:i}))}),class:"source",children:t(M,{of:r,children:({text:i,verified:l})=>t(b,{children:[!l&&t(k,{tone:"info",children:n(`This source uses variables, so it cannot be compared with the job's effective settings.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(wo,{label:n(`Source
源码`),text:i})]})})})}function Gs(e){let o=[],[r,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),c=i.slice(1).replace(/\r$/,"");if(l)a>=0&&o.push({changed:!1}),[r,s,a]=[Number(l[1]),Number(l[2]),o.length];else{if(a<0)continue;i.startsWith("-")?o.push({left:{line:r++,text:c},changed:!0}):i.startsWith("+")?(o[a++]??={changed:!0}).right={line:s++,text:c}:i.startsWith(" ")&&(a=o.push({left:{line:r++,text:c},right:{line:s++,text:c},changed:!1}))}}return o}var On=2e3;function Qs({side:e,change:o}){return t(b,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?o:"absent",children:e?.text})]})}function Ll({diff:e}){let o=Gs(e.unified);if(o.length+e.changes.length===0)return t(W,{children:n(`These versions are identical.
两个版本相同。`)});let r=({version:s})=>t(b,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:n(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(b,{children:[t("table",{class:"diff","aria-label":n(`Source
源码`),children:[t("thead",{children:t("tr",{children:[r(e.from),r(e.to)]})}),t("tbody",{children:o.slice(0,On).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t(Qs,{side:s,change:i?"removed":""}),t(Qs,{side:a,change:i?"added":""})]},l))})]}),o.length>On&&t(W,{children:n(`and {n} more
另有 {n} 项`,{n:o.length-On})}),!e.verified&&t(k,{tone:"info",children:n(`The source of a version uses variables, so it cannot be compared with the job's effective settings. The attributes below are the effective settings.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(ro,{changes:e.changes})]})}function Nl({id:e,version:o,current:r}){let s=V(e,"/diff",{from:r,to:o}),a=x(s);return a.data&&a.of===s?t(E,{action:kr(e,o,a.data.changes)}):null}function $l({id:e,versions:o,deleted:r}){let[s=0]=o,a=ke("to")||s,i=ke("from")||(o.find(d=>d<a)??a),l=x(V(e,"/diff",{from:i,to:a})),c=(d,u,p)=>t("select",{name:d,"aria-label":u,value:p,onChange:f=>ae(F({from:i,to:a,[d]:f.currentTarget.value})),children:o.map(f=>t("option",{value:f,children:n(`Version {version}
版本 {version}`,{version:String(f)})},f))}),m=t(b,{children:[c("from",n(`From
从`),i),"→",c("to",n(`To
到`),a),[...new Set([i,a])].filter(d=>r||d!==s).map(d=>t(Nl,{id:e,version:d,current:s},d))]});return t(L,{title:n(`Changes
变更`),actions:m,children:o.length===1?t(W,{children:n(`This job has only one version.
目前只有一个版本。`)}):t(M,{of:l,children:d=>t(Ll,{diff:d})})})}function El({summary:e,rollback_of:o}){return[o&&n(`rollback to version {version}
回滚到版本 {version}`,{version:String(o)}),e].filter(Boolean).join(": ")}var Fl=e=>[{title:n(`Version
版本`),width:160,cell:({version:o,deleted_at:r,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:F({to:o,from:null}),children:n(`Version {version}
版本 {version}`,{version:String(o)})}),r&&t("span",{title:Ce(s),children:t(A,{state:"deleted"})})]})},{title:n(`Applied
应用时间`),width:ne,cell:o=>t(C,{at:o.created_at,job:e})},{title:n(`By
操作者`),cell:({by:o})=>o&&t(pn,{of:o})},{title:n(`What changed
变更内容`),cell:o=>t(I,{text:El(o),job:e})},{title:n(`File
文件`),show:"minor",width:170,cell:({version:o,file:r})=>t("a",{href:_e(e,"source",{version:o}),title:r,children:r??n(`Source
源码`)})},{title:n(`Commit
提交`),show:"minor",width:160,cell:({commit:o})=>o&&t(I,{text:un(o)})}];function Ks({id:e,job:o}){let r=x(V(e,"/versions"),{on:["job"],job:e});return t(M,{of:r,children:({items:s})=>t(b,{children:[t(J,{label:n(`Versions
版本`),columns:Fl(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(ke("to")||s[0]?.version),empty:""}),t($l,{id:e,versions:s.map(({version:a})=>a),deleted:!o})]})})}z(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Schedule","计划"],["Source","源码"],["Versions","版本"]);var Zs=[{name:"history",title:"History",View:Ds},{name:"graph",title:"Graph",View:zs},{name:"schedule",title:"Schedule",View:Us},{name:"backfills",title:"Backfills",View:Rs},{name:"versions",title:"Versions",View:Ks},{name:"source",title:"Source",View:Hs}];function Ol({id:e,job:o}){let r=i=>i&&t("span",{class:"spaced",children:i.map(l=>t(co,{id:`${o.namespace}/${l}`},l))}),s=!o.paused&&!o.shadow&&o.next&&t(b,{children:[t(C,{at:o.next,job:e})," · ",t(bt,{at:o.next,job:e})]}),a=o.paused&&t(b,{children:[t(C,{at:o.paused_at,job:e})," ",Ce(o.paused_by)]});return t(me,{rows:[[n(`Schedule
计划`),(o.schedules.length>0||!(o.after??o.triggers))&&t(Ar,{job:o})],[n(`Triggers
触发器`),o.triggers?.map(Rr).join(" · ")],[n(`Next
下次触发`),s],[n(`Delayed run
延迟运行`),o.next_delayed&&t("a",{href:pt(o.next_delayed.id),children:t(C,{at:o.next_delayed.not_before,job:e})})],[n(`Paused
暂停于`),a],[n(`Shadow mode
影子模式`),o.shadow&&n(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[n(`Last success
上次成功`),t(C,{at:o.stats?.last_success_at,job:e})],[n(`Version
版本`),o.version],[Dl(o.after_when),r(o.after)],[n(`Followed by
下游作业`),r(o.followed_by)],[n(`Labels
标签`),o.labels&&t(ht,{of:o.labels,to:i=>N("/ui/jobs",{label:i})})]]})}function jl({id:e,tab:o}){let r=x(V(e),{on:["job","run","fire"],job:e}),s=x(r.error?.status===404?V(e,"/versions"):null).data,a=Zs.find(({name:p})=>p===o);if(!a)return t(pr,{});let i=r.data,l=i?[i]:[],{namespace:c,name:m}=je(e),d=i&&t(b,{children:[t(E,{primary:!0,action:vr(l),shortcut:"r"}),t(E,{action:i.paused?gr(l):hr(l)}),t(E,{action:br(l)}),t("a",{class:"button",href:N("/ui/edit",{job:e}),children:[t(ce,{name:"edit"}),n(`Edit
编辑`)]}),t(E,{action:xr(l)})]}),u=i?t($r,{job:i}):s&&t(A,{state:"deleted"});return t(j,{title:`${X(e)} · ${n(a.title)}`,heading:t(yt,{id:e}),aside:u,actions:d,zone:G(e),children:[!s&&t(se,{of:r}),s&&t(k,{tone:"warn",children:[n(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",t("a",{href:_e(e,"versions"),children:n(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t(Ol,{id:e,job:i}),i??s?t(b,{children:[t("nav",{class:"tabs","aria-label":n(`Views of the job
作业视图`),children:[Zs.map(p=>t("a",{href:_e(e,p.name),"aria-current":p===a?"page":void 0,children:n(p.title)},p.name)),t("a",{class:"away",href:N("/ui/timeline",{ns:c,job:m}),children:n(`Timeline
时间线`)}),t("a",{href:or(e),children:n(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!r.error&&t(pe,{})]})}function Dl(e){return e==="any"?n(`Runs after any of
上游作业（任一）`):e==="same_day"?n(`Runs for each day after
上游作业（同一天）`):n(`Runs after
上游作业`)}function Il(e){let o=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(o)?`"${o.replaceAll('"','""')}"`:o}function Xs(e){return`\uFEFF${e.map(o=>`${o.map(Il).join()}\r
`).join("")}`}var Jl=1e5,Ys=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id"],Ml=e=>[...Ys.map(o=>({count:1,...e})[o]),(e.failure??e.cause)?.text];async function Bl(e){let o=[],r;do{let a=await sr(N("/v1/fires",{...e,per_page:1e4,page_token:r}));o.push(...a.items.map(Ml)),r=a.next_page_token}while(r&&o.length<Jl);let s=document.createElement("a");s.href=URL.createObjectURL(new Blob([Xs([[...Ys,"cause"],...o])],{type:"text/csv"})),s.download=r?`ledger-newest-${o.length}.csv`:"ledger.csv",s.click(),URL.revokeObjectURL(s.href),r&&Ke(n(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:o.length}))}function ea({filter:e}){let[o,r]=v(!1);return t("button",{onClick:()=>{o||(r(!0),Bl(e).catch(a=>Ke(H(a).message)).finally(()=>r(!1)))},"aria-disabled":o,children:[t(ce,{name:"download"}),o?n(`Loading…
加载中…`):"CSV"]})}var Jo=e=>Eo(S(e),e.scheduled_at);function zl({outcome:e,result:o,scheduled_at:r,started_at:s}){return!e&&O(r)>Re()?"committed":o??(e==="ran"&&s?"running":e)}function Wl({fire:e}){return t("span",{class:"spaced",children:[t(ao,{state:zl(e),reason:e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:F({open:Jo(e)}),children:["×",D(e.count)]}),!!e.healed&&t(A,{state:"healed"})]})}var ql=()=>[{title:n(`Due
计划时间`),width:ne,cell:e=>t("a",{href:F({open:Jo(e)}),children:t(C,{at:e.scheduled_at,job:S(e)})})},{title:n(`Job
作业`),share:20,cell:e=>t(Te,{id:S(e)})},{title:n(`Outcome
结果`),width:250,cell:e=>t(Wl,{fire:e})},{title:n(`Cause
原因`),cell:e=>t(wt,{of:e,job:S(e)})},{title:n(`Duration
耗时`),width:90,show:"wide",cell:e=>t(Ne,{from:e.started_at,to:e.ended_at})},{title:n(`Run
运行`),width:134,show:"minor",cell:e=>t(Z,{id:e.run_id??e.healed_by})}],Vl=["succeeded","failed","skipped","cancelled","ran","undecided"],Ul=[...xn,"lost"];function Hl(){let{job:e,q:o,label:r}=Ye();return[T("ns").trim(),e,o&&`*${o}*`,...r].filter(Boolean).join(" ")||n(`All jobs
所有作业`)}function Gl(){let e={...Ye(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,T(a)]))},o=le("/v1/fires",e,{on:["fire","run"]}),r=lt(o,Jo),s=t(b,{children:[t(at,{selection:r,actions:[$o(r.rows)]}),r.rows.length===0&&t(E,{action:No(Ye(),Hl(),G())}),t(ea,{filter:e})]});return t(j,{title:n(`Ledger
台账`),fill:!0,actions:s,children:[t(xe,{children:[t(io,{}),t(Le,{name:"outcome",label:n(`Outcome
结果`),all:n(`Any outcome
所有结果`),words:Vl}),t(Le,{name:"reason",label:n(`Reason
原因`),all:n(`Any reason
所有原因`),words:Ul}),t(lo,{})]}),t(se,{of:o}),t(J,{main:!0,label:n(`Ledger
台账`),columns:ql(),rows:o.rows,outdated:o.outdated,keyOf:Jo,onRange:o.onRange,selection:r,empty:!o.error&&n(`No due time matches the filter.
没有符合条件的记录。`)}),t(kt,{list:o}),t(Fo,{})]})}var jn=["draining","maintenance","standby"],ta=(e,o)=>e.map(({name:r})=>({name:r,requires:{to:"administer"},perform:async s=>$("PUT",Ft(r,"/status"),o(s))})),Mt=(e,o=1/0)=>({verb:n(`Drain
排空`),icon:"pause",dangerous:!0,body:t(b,{children:[t("p",{children:n(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(r=>r.status==="ready"&&!r.no_jobs).length>=o&&t(k,{tone:"warn",children:n(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),t(q,{name:"deadline",label:n(`Deadline
截止期限`),placeholder:"30m",hint:n(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Ze,{name:"force",label:n(`Stop running tasks immediately
立即终止运行中的任务`)}),t(fe,{name:"status",label:n(`Node status
显示状态`),options:jn.map(r=>[r,_(r)])})]}),targets:ta(e.filter(r=>r.status!=="left"),r=>({status:jn.find(s=>s===U(r,"status")),deadline:bo(r,"deadline","30m"),force:r.has("force")}))}),Bt=e=>({verb:n(`Return to service
重新启用`),icon:"play",body:t("p",{children:n(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:ta(e.filter(o=>[...jn,"faulty"].includes(o.set_status)),()=>({status:"ready"}))});z(["manual","手动"]);function Dn({run:e}){return e.delayed_until?t(A,{state:"delayed"}):t(A,{state:e.state==="pending"&&O(e.scheduled_at)>Re()?"committed":e.state})}var In=()=>[{title:n(`Run
运行`),width:134,cell:e=>t(Z,{id:e.id})},{title:n(`Job
作业`),share:20,cell:e=>t(Te,{id:S(e)})},{title:n(`State
状态`),width:124,cell:e=>t(Dn,{run:e})},{title:n(`Due
计划时间`),width:ne,cell:e=>t(C,{at:e.for??e.scheduled_at??(e.trigger==="delayed"?e.not_before:e.created_at),job:S(e)})},{title:n(`Duration
耗时`),width:90,show:"minor",cell:e=>t(Ne,{from:e.started_at,to:e.ended_at})},{title:n(`Trigger
触发方式`),width:100,show:"wide",cell:e=>_(e.trigger)},{title:n(`Nodes
节点`),width:140,show:"wide",cell:e=>t(et,{names:e.nodes})},{title:n(`Cause
原因`),show:"minor",cell:e=>t(wt,{of:e,job:S(e)})}];function Ql(){let e={...Ye(),...Object.fromEntries(["state","trigger","node","from","to"].map(s=>[s,T(s)]))},o=le("/v1/runs",e,{on:["run"]}),r=lt(o,s=>s.id);return t(j,{title:n(`Runs
运行`),fill:!0,actions:t(at,{selection:r,actions:[ho(r.rows),go(r.rows)]}),children:[t(xe,{children:[t(io,{}),t(Cr,{name:"node",label:n(`Node
节点`)}),t(Le,{name:"state",label:n(`State
状态`),all:n(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(Le,{name:"trigger",label:n(`Trigger
触发方式`),all:n(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","heal","backfill"]}),t(lo,{})]}),t(se,{of:o}),t(J,{main:!0,label:n(`Runs
运行`),columns:In(),rows:o.rows,outdated:o.outdated,keyOf:s=>s.id,onRange:o.onRange,selection:r,empty:!o.error&&n(`No run matches the filter.
没有符合条件的运行。`)}),t(kt,{list:o})]})}var Kl=e=>[2,10,50].filter(o=>e>=o).length;function oa(){let e=x("/v1/nodes/rtt",{on:["node"],every:1e4});return t(L,{title:n(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(M,{of:e,children:({nodes:o,rtt_ms:r,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":n(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),o.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:o.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),r[i]?.map((l,c)=>t("td",{class:"ticking","data-shade":l===null||i===c?void 0:Kl(l),children:i===c?"":l?.toFixed(l<10?1:0)??"?"},c))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}var na=["region","label","version"],sa=e=>({region:n(`Region
区域`),label:n(`Label
标签`),version:n(`Version
版本`)})[e];function Zl({by:e,name:o}){return o?e==="version"?t("span",{title:o,children:o}):t("a",{class:"name",href:jt({region:null,label:null,[e]:o}),title:o,children:o}):t(ye,{})}function ra({by:e,name:o,states:r,n:s}){if(s===0)return t(b,{children:"0"});let a=t(A,{state:r.at(-1)??"",children:D(s)});return e==="version"||!o?a:t("a",{href:jt({q:null,region:null,label:null,[e]:o,state:r.join()}),children:a})}var Xl=e=>[{title:sa(e),cell:({name:o})=>t(Zl,{by:e,name:o})},{title:n(`Ready
就绪`),width:130,cell:({ready:o,nodes:r})=>`${D(o)} / ${D(r)}`},{title:n(`Unreachable
失联`),width:120,cell:({name:o,unreachable:r})=>t(ra,{by:e,name:o,states:["suspect","down"],n:r})},{title:n(`Faulty
故障`),width:100,show:"minor",cell:({name:o,faulty:r})=>t(ra,{by:e,name:o,states:["faulty"],n:r})},{title:n(`Out of service
已停用`),width:110,show:"minor",cell:o=>D(o.out_of_use)},{title:n(`Running
运行中`),width:90,show:"minor",cell:({running:o})=>D(o)},{title:n(`Load
负载`),width:240,cell:({load:o,capacity:r})=>t(Se,{used:o,limit:r})}];function aa({summary:e}){let o=na.find(i=>i===T("by"))??"region",r=n(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=na.map(i=>[i,sa(i)]),a=e[`${o}s`];return t(L,{title:r,class:"worker-totals",actions:t($e,{label:n(`Group by
分组方式`),value:o,options:s,onChange:i=>De({by:i})}),children:[t(J,{label:r,columns:Xl(o),rows:a,keyOf:({name:i})=>i,empty:n(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(k,{tone:"info",children:n(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}z(["leader","主节点"],["worker","工作节点"]);var Bo={on:["node","leader"],every:1e3},zo=(e={})=>x(N("/v1/nodes/summary",e),{on:["node"],every:3e3}),Wo=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,Mo=e=>e.worker?n(`worker
工作节点`):e.leader?n(`leader
主节点`):e.voter?n(`voter
投票者`):n(`non-voter
无投票权`),Jn=({region:e,zone:o})=>[e,o].filter(Boolean).join(" / ");function Mn({node:e}){if(!e.lease_until)return t(ye,{});let o=O(e.lease_until)-Re();return o>0?t("span",{class:"ticking",children:be(o)}):t(A,{state:"down",children:n(`expired
已过期`)})}function Bn({node:e}){let o=to(e.clock_offset??"");return Number.isNaN(o)?t(ye,{}):t("span",{class:"ticking",children:(o<=-.5?"−":"+")+be(o)})}var zn=({node:e})=>e.no_jobs?t(b,{children:n(`no jobs
不运行作业`)}):t(Se,{used:e.load,limit:e.capacity});function ia({total:e=0,available:o=0}){return e?t(Se,{used:e-o,limit:e,text:`${Math.round((1-o/e)*100)}%`}):t(ye,{})}function Wn({node:{name:e,fault:o,set_status:r,measured:s}}){return!o||r!=="faulty"&&!s?.probe?.error?null:t(k,{tone:"bad",children:n(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:o.reason})})}var la=()=>[{title:n(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:tr(e),title:e,children:e})},{title:n(`Status
状态`),width:130,cell:e=>t(A,{state:e.status})},{title:n(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:Mo(e)}):Mo(e)},{title:n(`Load
负载`),width:180,cell:e=>t(zn,{node:e})},{title:n(`Running
运行中`),width:80,show:"minor",cell:e=>D(e.running)},{title:n(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(ia,{total:e?.memory_total,available:e?.memory_available})},{title:n(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(ia,{total:e?.disk_total,available:e?.disk_available})},{title:n(`Lease
租约`),width:116,show:"minor",cell:e=>t(Mn,{node:e})},{title:n(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(Bn,{node:e})},{title:n(`Region
区域`),show:"minor",cell:e=>Jn(e)||t(ye,{})},{title:n(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],Yl=100,ec=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function tc({summary:e}){let{q:o,label:r}=Ye(),s={q:o,label:r,region:T("region").trim(),state:T("state")},a=zo(s).data?.workers,i=N("/v1/nodes",{role:"worker",...s,page_token:T("page"),per_page:Yl}),l=x(i,Bo),c=lt(l,({name:u})=>u),m=l.data?.next_page_token,d=l.data?.items.length??0;return t(L,{title:n(`Workers
工作节点`),class:"workers",actions:t(at,{selection:c,actions:[Mt(c.rows,Wo(e)),Bt(c.rows)]}),children:[t(xe,{children:[t(We,{name:"q",label:n(`Filter by name
按名称筛选`),main:!0}),t(We,{name:"region",label:n(`Region
区域`)}),t(We,{name:"label",label:n(`Label: key=value
标签：键=值`)}),t(Le,{name:"state",label:n(`Status
状态`),all:n(`Any state
所有状态`),words:ec})]}),t(se,{of:l}),t(J,{label:n(`Workers
工作节点`),columns:la().filter(({title:u})=>u!==n(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:u})=>u,selection:c,empty:n(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[d>0&&a&&t("span",{children:n(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:d,n:a.nodes+a.left})}),m&&t("a",{href:F({page:m}),children:n(`Next page
下一页`)}),T("page")&&t("a",{href:F({page:null}),children:n(`First page
第一页`)})]})]})}function oc(){let e=x("/v1/nodes?role=server&per_page=1000",Bo),o=zo().data,r=lt(e,({name:s})=>s);return t(j,{title:n(`Nodes
节点`),actions:t(at,{selection:r,actions:[Mt(r.rows,Wo(o)),Bt(r.rows)]}),children:[t(se,{of:e}),e.data?.items.map(s=>t(Wn,{node:s},s.id)),t(J,{label:n(`Nodes
节点`),columns:la(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:r,empty:""}),o&&o.workers.nodes+o.workers.left>0&&t(b,{children:[t(aa,{summary:o}),t(tc,{summary:o})]}),t(oa,{})]})}function ca({total:e,available:o}){return t(Se,{used:e-o,limit:e,text:`${It(e-o)} / ${It(e)}`})}var qn=(e=[])=>e.length>0&&e.map(o=>t("div",{children:o},o)),ma=({job:e,task:o,node:r,error:s})=>`${e}/${o} · ${s??r}`;function nc({node:{name:e,fault:o,measured:r,quarantined:s}}){let a=x(s?Ft(e,"/details"):null,{on:["node","run"]}).data,i=r?.probe;return!o&&!s?null:t("div",{class:"card padded",children:t(me,{rows:[[n(`Failed starts
失败的启动`),qn([...new Set(o?.failed.map(ma))])],[n(`Successful starts on other nodes
其他节点上成功的启动`),qn([...new Set(o?.worked?.map(ma))])],[n(`Latest probe
最近一次探测`),o&&i?.fault===o.index&&(i.error??_("succeeded"))],[n(`Quarantined tasks
已隔离的任务`),qn(a?.quarantined.map(({job:l,task:c,reason:m})=>`${l}/${c} · ${m}`))]]})})}function rc({node:e}){let o=e.measured,r=e.status_set_at&&t(b,{children:[_(e.set_status)," · ",t(C,{at:e.status_set_at})," ",Ce(e.status_set_by)]});return t(b,{children:[t("div",{class:"card padded",children:t(me,{rows:[[n(`Load
负载`),t(zn,{node:e})],[n(`Processors
处理器`),o&&t(Se,{used:o.average,limit:o.cores,text:`${o.average.toFixed(2)} / ${o.cores}`})],[n(`Memory
内存`),o&&t(ca,{total:o.memory_total,available:o.memory_available})],[n(`Disk
磁盘`),o&&t(ca,{total:o.disk_total,available:o.disk_available})]]})}),t(me,{rows:[[n(`Role
角色`),Mo(e)],[n(`Status
状态`),r],[n(`Deadline
截止期限`),e.evict_at&&t(C,{at:e.evict_at})],[n(`Last contact
最近联系`),t(bt,{at:e.last_contact})],[n(`Lease
租约`),t(Mn,{node:e})],[n(`Clock
时钟偏差`),t(Bn,{node:e})],[n(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:D(e.applied_index)})],[n(`Address
地址`),e.http],[n(`Join token
加入令牌`),e.enrollment?.token],[n(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[n(`Region
区域`),Jn(e)],[n(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[n(`Joined
加入时间`),t(C,{at:e.joined_at})],[n(`Labels
标签`),e.labels&&t(ht,{of:e.labels})]]}),o?.disk_nearly_full&&t(k,{tone:"warn",children:o.output_cut?n(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):n(`The disk is nearly full.
磁盘即将写满。`)}),o?.backup_error&&t(k,{tone:"warn",children:n(`The node's last backup failed: {why}
最近一次备份失败：{why}`,{why:o.backup_error})})]})}function sc({node:e}){let o=x(N("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t(L,{title:n(`Latest runs
最近的运行`),actions:t("a",{href:N("/ui/runs",{node:e}),children:n(`All
全部`)}),children:t(M,{of:o,children:({items:r})=>t(J,{label:n(`Latest runs
最近的运行`),columns:In(),rows:r,keyOf:({id:s})=>s,empty:n(`None yet.
暂无。`)})})})}function ac({name:e}){let o=x(Ft(e,"/details"),Bo),r=zo().data,s=o.data?.node,a=o.error?.status===404?{data:{}}:o,i=s?[s]:[],l=t(b,{children:[t(E,{primary:!0,action:Bt(i)}),t(E,{action:Mt(i,Wo(r))})]});return t(j,{title:s?.name??e,aside:s&&t(b,{children:[t(A,{state:s.status}),t(Nr,{silence:s.silence})]}),actions:l,children:t(M,{of:a,children:()=>s?t(b,{children:[t(Wn,{node:s}),t(nc,{node:s}),t(rc,{node:s}),t(Ir,{node:s.name}),t(sc,{node:s.name})]}):t(k,{tone:"bad",children:n(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}var ic=()=>[{title:n(`Pool
资源池`),cell:({name:e})=>t("strong",{title:e,children:e})},{title:n(`In use
已使用`),cell:({used:e,limit:o})=>t(Se,{used:e,limit:o})},{title:n(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:o})=>D(Math.max(o-e,0))},{title:n(`Jobs
作业`),width:110,cell:({jobs:e})=>D(e)}];function lc(){let e=x("/v1/pools?per_page=1000",{on:["pool"]});return t(j,{title:n(`Pools
资源池`),fill:!0,children:[t("p",{class:"description",children:n(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(se,{of:e}),t(J,{main:!0,label:n(`Pools
资源池`),columns:ic(),rows:e.data?.items??(e.error&&[]),keyOf:({name:o})=>o,empty:!e.error&&n(`There are no pools. Define one with a pool block in a job file.
还没有资源池。可在作业文件中用 pool 块创建。`)})]})}function cc({outcome:e,signal:o,exit_code:r,error:s="",note:a,late_result:i,idle_timeout:l}){let c=l&&n(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:l}),d=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?o?n(`killed by {signal}
被信号 {signal} 终止`,{signal:o}):n(`exit code {code}
退出码 {code}`,{code:String(r)}):s,u=i&&!i.counted?n(`its node reported later: {outcome}
所在节点事后报告：{outcome}`,{outcome:_(i.outcome??"")}):"";return[c,d,u,a].filter(Boolean).join("; ")}var mc=e=>!!(e.node||e.started_at);function dc(e,o){let r=e.shards>1||o.name?`${e.name}/${o.name??o.shard}`:e.name,s=o.wait?"waiting":o.state,i=[...o.past??[],...mc(o.attempt)?[o.attempt]:[]].map(m=>{let u=!m.node&&m.outcome==="succeeded"?o.reason:m.outcome?cc(m):o.waiting;return{key:`${e.name} ${o.shard} ${m.number}`,name:r,task:e,shard:o,attempt:m,state:m.outcome??s,why:u?.length?u:m.placed??"",cause:m.outcome?void 0:o.waiting_cause}});if(i.at(-1)?.state===s||o.state!=="pending"&&o.state!=="skipped"&&i.length>0)return i;let c=o.waiting??o.reason??"";return[...i,{key:`${e.name} ${o.shard}`,name:r,task:e,shard:o,state:s,why:c,cause:o.waiting_cause}]}function da({tasks:e=[]}){return e.flatMap(o=>{let r=(o.left_out??[]).map(i=>{let l=`${o.name}/${i}`;return{key:l,name:l,task:o,state:"skipped",why:n(`no shard: the node was unreachable or faulty when the task started
没有分片：任务启动时该节点无法访问或有故障`)}}),s={key:o.name,name:o.name,task:o,state:o.state,why:o.reason??""};if(!o.items?.length)return[s];let a=o.state==="skipped"&&!o.skipped;return[...o.items.flatMap(i=>dc(o,i)),...r,...a?[s]:[]]})}var Nt=({attempt:e})=>!!(e?.started_at&&e.node);function Vn(e){let o=e.filter(Nt),r=o.find(({shard:s})=>s?.state==="failed")?.shard;return o.findLast(({shard:s})=>s===r)??o.find(({state:s})=>s==="running")??o.at(-1)}function ua(e,o,r="",s=""){let a=e.filter(i=>i.task.name===o&&(r===""||i.shard?.shard===Number(r)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(r===""?Vn(a):a.findLast(Nt))??a.at(-1)}var uc=/[^\r]{1,1000}/gu;function pa(e){return e.streams.map(o=>({...o,lines:e.lines.filter(({stream:r})=>r===o.stream)}))}function pc(e){let o=[],r,s=({stream:a,offset:i,time:l,text:c})=>{let m=Math.max(Date.parse(l??"")||0,o.at(-1)?.time??0),d=c.replace(/\r?\n$/,"");(d.length<=1e3&&!d.includes("\r")?[d]:d.match(uc)??[""]).forEach((p,f)=>o.push({stream:a,offset:i,piece:f,time:m,text:p}))};for(let a of e.flatMap(i=>i.lines))r=r?{...r,text:r.text+a.text}:a,a.text.endsWith(`
`)&&(s(r),r=void 0);return r&&s(r),o}function fc(e,{offset:o,first:r,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),c=o>r&&e[1]?.piece===0?1:0,m=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return c<m?e.slice(c,m):e}var qo=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(o){this.streams.clear(),this.sizes.clear(),this.append(o)}append(o){let r=this.streams.size===0;for(let s of pa(o)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,fa(i?[...a,s]:[s],"oldest")),r=!0)}r&&this.merge()}prepend(o,r){let s=this.streams.get(o)??[],a=r.flatMap(pa),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(o,fa([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let o=this.ranges.map(d=>{let u=this.streams.get(d.stream)??[];return{...d,rows:fc(pc(u),d,u)}}),r=o.filter(({offset:d,first:u})=>d>u).map(({stream:d,rows:u})=>({stream:d,time:u[0]?.time??0})),s=o.filter(({next:d,size:u})=>d<u).map(({stream:d,rows:u})=>({stream:d,time:u.at(-1)?.time??1/0})),[a]=r.sort((d,u)=>u.time-d.time),[i]=s.sort((d,u)=>d.time-u.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,c]=[a?.time??0,i?.time??1/0],m=({time:d})=>l>c||d>=l&&d<=c;this.rows=o.flatMap(({rows:d})=>d.filter(m)).sort((d,u)=>d.time-u.time)}get ranges(){return[...this.streams].map(([o,r])=>({stream:o,offset:r[0]?.offset??0,next:r.at(-1)?.next??0,first:r.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(o)??0}))}get extent(){let o=r=>this.ranges.reduce((s,a)=>s+Math.max(r(a),0),0);return{before:o(r=>r.offset-r.first),behind:o(r=>r.size-r.next),size:o(r=>r.size)}}};function fa(e,o){let r=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(r()>1048576||s()>2e4);)e.splice(o==="oldest"?0:-1,1);return e}var hc=32768,Un=65536,gc=8192,bc=4*Un,zt=({run:e,...o},r={})=>ge(e,"/logs",{...o,...r}),Vo=class{constructor(o){this.ref=o}ref;buffer=new qo;missing="";tailOnly=!1;async read(o){let r=await Kt(zt(this.ref,{format:"lines",limit:Un,...o}));return this.missing=r.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=r.headers.get("X-Rota-Log-Source")==="tail",await r.json()}async toEnd(){this.buffer.reset(await this.read({tail:hc}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:o,offset:r,time:s}){let a=o==="both"?{offset:0}:{[`${o}_offset`]:Math.max(r-gc,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(o){if(this.tailOnly||o&&this.buffer.extent.behind>bc)return this.toEnd();let r=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...r,stream:s&&!o?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let o=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!o)return;let{stream:r,offset:s,first:a}=o,i=[];for(let l=Math.max(a,s-Un);l<s;){let c=await this.read({stream:r,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(c),l=Math.max(c.streams[0]?.next??s,l+1),c.lines.length===0)break}this.buffer.prepend(r,i)}};var Uo=500,ha=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&");async function ga(e,o,r){let s=[],a={},i={};for(let l=!0;l;){let m=await(await Kt(zt(e,{grep:ha(o),ignore_case:"true",...a}),{signal:r})).json();if(s.push(...m.lines),s.length>Uo)return{lines:s.slice(0,Uo),limited:!0};l=!1;for(let{stream:d,next:u,size:p}of m.streams.filter(({stream:f})=>f!=="both"))a[`${d}_offset`]=u,l||=u<Math.min(i[d]??=p,p)}return{lines:s,limited:!1}}function ba(e,o){let r=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=new RegExp(ha(o),"iu").exec(r);if(!s)return[r.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${r.slice(s.index-40,s.index)}`:r.slice(0,s.index),s[0],r.slice(a,a+1e3)]}var yc=250;function ya({attempt:{run:e,task:o,shard:r,attempt:s},text:a,running:i,zone:l,onChoose:c}){let[m,d]=v();if(oe(()=>{let f=new AbortController,h=setTimeout(()=>{ga({run:e,task:o,shard:r,attempt:s},a,f.signal).then(y=>f.signal.aborted||d({text:a,found:y}),y=>f.signal.aborted||d({text:a,error:H(y).message}))},yc);return()=>{clearTimeout(h),f.abort()}},[e,o,r,s,a,i]),m?.text!==a)return t(pe,{});if(!m.found)return t(k,{tone:"bad",children:m.error});let{lines:u,limited:p}=m.found;return t("div",{class:"matches",children:[t("small",{role:"status",children:p?n(`The first {count} matching lines
前 {count} 个匹配的行`,{count:Uo}):n(`Matching lines: {count}
匹配的行数：{count}`,{count:u.length})}),u.map(f=>{let[h,y,g]=ba(f.text,a);return t("button",{class:f.stream,onClick:()=>c(f),children:[t("span",{class:"stamp",children:f.time&&Ie(Date.parse(f.time),l).slice(11,19)}),t("bdi",{children:[t(nt,{text:h}),t("mark",{children:t(nt,{text:y})}),t(nt,{text:g})]})]},`${f.stream} ${f.offset}`)})]})}z(["off","已关闭"]);var ut=18,Hn=100,wc=400;function vc({buffer:e},{loaded:o,complete:r},s){let{behind:a}=e.extent;return s.leap??!o?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!r)?"newer":void 0}function kc(e,o,r){let[s,a]=v({reads:0,loaded:!1,complete:!1}),i=te(!1),l=vc(e,s,o),{running:c,following:m}=o;return oe(()=>{if(!l||i.current)return;let d=async()=>{i.current=!0;let f={loaded:!0,error:void 0,...l!=="older"&&{complete:!c}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(m):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&r()}catch(h){f={error:H(h).message}}i.current=!1,a(h=>({...h,...f,reads:h.reads+1}))},u=l==="newer"&&c&&(m||e.buffer.extent.behind===0),p=setTimeout(()=>{d()},s.error?gt:u?wc:0);return()=>clearTimeout(p)},[e,l,c,m,s,r]),s}var xc=(e,o)=>e.stream===o.stream&&e.offset===o.offset&&e.piece===o.piece,wa=(e,o)=>e.stream===o?.stream&&e.offset===o.offset;function va({attempt:e,job:o,running:r,title:s,actions:a}){let[i]=v(()=>new Vo(e)),[l,c]=v(!0),[m,d]=v(),[u,p]=v(""),[f,h]=v(),y=te(null),g=te({rows:[],scrolled:0}),[w]=v(()=>()=>{g.current.rows=[],d(void 0)}),{rows:P,extent:B}=i.buffer,{top:Q,bottom:ie,first:ee,last:we}=po(y,P.length,ut),$t=l?P.length<Hn:Q<Hn,he=kc(i,{running:r,following:l,nearTop:$t,nearBottom:ie>P.length-Hn,leap:m},w);!l&&P!==g.current.rows&&(g.current.scrolled=y.current?.scrollTop??0),ve(()=>{let[R,K]=[y.current,g.current];if(!R||K.rows===P&&!l)return;let de=Math.max(Math.floor(K.scrolled/ut),Math.min(2,K.rows.length-1)),rt=K.rows[de],Vt=rt?P.findIndex(Ko=>xc(Ko,rt)):-1,Fa=Math.max(P.findIndex(Ko=>wa(Ko,f))-3,0)*ut;R.scrollTop=l?R.scrollHeight:Vt<0?Fa:K.scrolled+(Vt-de)*ut,g.current={rows:P,scrolled:R.scrollTop},R.dispatchEvent(new Event("scroll"))},[P,l,f]);let Go=({currentTarget:R})=>{let K=R.scrollHeight-R.scrollTop-R.clientHeight<ut/2;!K&&R.scrollTop<g.current.scrolled&&c(!1),K&&R.scrollTop>g.current.scrolled&&B.behind===0&&c(!0),g.current.scrolled=R.scrollTop},Et=R=>{c(R==="end"),h(typeof R=="object"?R:void 0),d(R)},Wt=G(o),qt=`${e.task}/${e.shard} #${e.attempt}`,Qo=B.before===0&&i.buffer.ranges.some(R=>R.first>0);return t("section",{class:"card log","aria-label":n(`Log of {attempt}
{attempt} 的日志`,{attempt:qt}),children:[t("div",{class:"card-head",children:[t("h2",{children:s}),t("div",{class:"actions",children:[t("small",{children:It(B.size)}),t("input",{type:"search","aria-label":n(`Search the output
搜索输出`),placeholder:n(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:u,onInput:R=>p(R.currentTarget.value)}),t("button",{onClick:()=>Et("start"),children:n(`Start
开头`)}),t("button",{"aria-pressed":l,onClick:()=>Et("end"),children:r?n(`Follow
跟随`):n(`End
末尾`)}),t("a",{class:"button icon-button",href:Ut(zt(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":n(`Download
下载`),title:n(`Download
下载`),children:t(ce,{name:"download"})}),a]})]}),he.error&&t(k,{tone:"bad",children:he.error}),i.missing&&t(k,{tone:"warn",children:n(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:i.missing})}),Qo&&Q===0&&t(k,{tone:"info",children:n(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),u&&t(ya,{attempt:e,text:u,running:r,zone:Wt,onChoose:Et}),t("div",{class:"lines",ref:y,tabIndex:0,role:"group","aria-label":qt,onScroll:Go,children:[t("div",{style:{height:`${P.length*ut}px`,paddingTop:`${ee*ut}px`},children:P.slice(ee,we).map(({stream:R,offset:K,piece:de,time:rt,text:Vt})=>t("div",{class:R,"aria-current":wa({stream:R,offset:K},f)||void 0,children:[t("span",{class:"stamp",children:rt>0&&de===0&&Ie(rt,Wt).slice(11,19)}),t("bdi",{children:t(nt,{text:Vt})})]},`${R} ${K} ${de}`))}),!he.loaded&&!he.error&&t(pe,{}),he.loaded&&P.length===0&&t(W,{children:r?n(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):n(`There is no output.
没有输出。`)})]})]})}var Gn=4;function ka(e){let o=Qt("task").slice(0,Gn).flatMap((r,s)=>ua(e,r,Qt("shard")[s],Qt("attempt")[s])??[]);return o.length>0?[...new Set(o)]:[Vn(e)??[]].flat()}function Ho(e){let o=e.length>1?e.filter(r=>r.attempt):e;return F({task:o.map(({task:r})=>r.name),shard:o.flatMap(({shard:r})=>r?String(r.shard):[]),attempt:o.flatMap(({attempt:r})=>r?String(r.number):[])})}function Tc({run:e,one:o,others:r}){let{task:s,shard:a,attempt:i,name:l,state:c}=o,m=t(b,{children:[t("span",{class:"clip",children:[l," ",i&&`#${i.number}`]}),t(A,{state:c})]}),d=r.length>0&&t("a",{class:"button icon-button",href:Ho(r),"aria-label":n(`Close
关闭`),title:n(`Close
关闭`),children:t(ce,{name:"cross"})});if(!a||!i||!Nt(o))return t(L,{title:m,actions:d,children:t(W,{children:[t("p",{children:s.wait_driver?n(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):n(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),s.child_run_id&&t("p",{children:[n(`Called run
被调用的运行`)," ",t(Z,{id:s.child_run_id})]}),o.why&&t(I,{cause:o.cause,text:o.why,job:S(e)})]})});let u={run:e.id,task:s.name,shard:a.shard,attempt:i.number};return t(va,{attempt:u,job:S(e),running:!i.outcome,title:m,actions:d})}function xa({run:e,shown:o}){return t("div",{class:"logs",children:o.map(r=>t(Tc,{run:e,one:r,others:o.filter(s=>s!==r)},r.key))})}function Ta({progress:{percent:e,message:o}}){let r=Math.floor(e);return t("span",{title:o,children:[t("span",{class:"meter",role:"progressbar","aria-label":n(`Reported progress
任务报告的进度`),"aria-valuenow":r,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",r,"% ",o]})}function Cc({one:{attempt:e,state:o},span:r}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(Er(l,r),0),1)*100,[a,i]=[s(O(e.started_at)),s(O(e.ended_at)||r.to)];return t("div",{class:"gantt",children:t("span",{class:Me(o).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function Sc({task:e,why:o}){let r=e.state==="waiting"?e.depends_on:void 0;return o||(r?.length?n(`after {job}
在 {job} 之后`,{job:r.slice(0,5).join(", ")+(r.length>5?", …":"")}):"")}var Ca=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"}),Qn=100;function _c(e,o,r){let s=c=>[...new Set(c.flatMap(({attempt:m})=>m?.node||[]))],a=st(()=>s(e),[e]),i=a.length>Qn?s(e.slice(o,r+1)).slice(0,Qn):a,l=x(i.length>0?N("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:c,name:m})=>[c,m]))}function Sa({run:e,tries:o,shown:r}){let[[s,a],i]=v([0,Qn]),l=Ht((f,h)=>i([f,h]),[]),c=_c(o,s,a),m=st(()=>o.reduce((f,h)=>Math.min(f,O(h.attempt?.started_at)||1/0),1/0),[o]),d={from:m,to:Math.max(O(e.ended_at)||Zt.value,m+1)},u=m<1/0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:be(d.to-m)})]}),p=[{title:n(`Task
任务`),share:22,cell:f=>t("a",{href:Ho([f]),onClick:Ca,title:f.name,"aria-current":r.includes(f)||void 0,children:[f.name," ",f.attempt&&t("span",{class:"muted",children:["#",f.attempt.number]})]})},{title:n(`State
状态`),width:164,cell:({state:f})=>t(A,{state:f})},{title:n(`Node
节点`),width:100,show:"minor",cell:f=>t(et,{names:[c.get(f.attempt?.node??"")]})},{title:n(`Timeline
时间线`),show:"minor",head:u||void 0,cell:f=>t(Cc,{one:f,span:d})},{title:n(`Duration
耗时`),width:84,show:"minor",cell:({attempt:f})=>f?.outcome&&!f.ended_at?t(ye,{}):t(Ne,{from:f?.started_at,to:f?.ended_at})},{title:n(`Details
详情`),cell:f=>{let h=f.attempt===f.shard?.attempt&&!f.shard?.waiting&&f.shard?.progress;if(h)return t(Ta,{progress:h});let y=f.attempt===f.shard?.attempt&&f.task.child_run_id,g=Sc(f);return t(b,{children:[y&&t(Z,{id:y})," ",(g||!y)&&t(I,{cause:f.cause,text:g,job:S(e)})]})}},{title:n(`Show this log beside the others
并排显示此日志`),head:t(fo,{children:n(`Show this log beside the others
并排显示此日志`)}),width:48,cell:f=>Nt(f)&&!r.includes(f)&&t("a",{class:"button icon-button plain pin",onClick:Ca,href:Ho([...r.slice(0,Gn-1),f]),"aria-label":n(`Show this log beside the others
并排显示此日志`),title:n(`Show this log beside the others
并排显示此日志`),children:t(ce,{name:"split"})})}];return t(J,{label:n(`Attempts
尝试`),tall:!0,columns:p,rows:o,onRange:l,keyOf:({key:f})=>f,isCurrent:f=>r.includes(f),empty:""})}var _a=20;function Pc({plan:e}){let o=(...r)=>{let s=e.tasks.filter(({action:a})=>r.includes(a)).map(({name:a})=>a);return s.slice(0,_a).join(", ")+(s.length>_a?", …":"")};return t(me,{rows:[[n(`Kept
保留`),o("keep")],[n(`Will run
将运行`),o("continue","repeat","add")],[n(`Skipped or removed
跳过或移除`),o("skip","remove")],[n(`New workspace
新工作区`),e.new_workspace]]})}var Pa=e=>t("p",{children:n(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function Kn(e,o){let r=ho(o&&!e.current_version?[]:[e]),s=e.tasks?.filter(({state:c})=>c==="succeeded")??[],a=c=>({update:o,from_tasks:[U(c,"from")].filter(Boolean)}),i=async c=>t(Pc,{plan:await $("POST",ge(e.id,"/retry/plan"),a(c))}),l=c=>$("POST",ge(e.id,"/retry"),a(c));return{...r,verb:o?n(`Retry with the current version
用当前版本重试`):r.verb,body:t(b,{children:[o?Pa(e):r.body,s.length>0&&t(fe,{name:"from",label:n(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",n(`(none)
（无）`)],...s.map(({name:c})=>[c,c])]}),t(Pt,{dryRun:i})]}),targets:r.targets.map(c=>({...c,perform:l}))}}var Ra=e=>({verb:n(`Continue with the current version
用当前版本继续`),icon:"retry",body:Pa(e),targets:vt(e)&&e.current_version?[rn(e,"/update")]:[]});function Aa(e){let o=e.tasks?.filter(a=>a.failed>0)??[],r=async a=>{let i=U(a,"task"),l=o.find(({name:m})=>m===i)?.items,c=Je(a,"shards").map(m=>{let d=/^\d+$/.test(m)?Number(m):l?.find(({name:u})=>u===m)?.shard;if(d===void 0)throw new re(n(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:i,shard:m}));return d});await $("POST",ge(e.id,`/tasks/${encodeURIComponent(i)}/retry`),{shards:c})},s=o.some(a=>a.shards>1);return{verb:n(`Retry one task
重试单个任务`),icon:"retry",body:t(b,{children:[t("p",{children:n(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)}),t(fe,{name:"task",label:n(`Task
任务`),options:o.map(({name:a})=>[a,a])}),s&&t(q,{name:"shards",label:n(`Shards
分片`),hint:n(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)})]}),targets:o.length>0&&(e.tasks_total>1||s)?[{...rn(e,""),perform:r}]:[]}}z(["off","已关闭"]);var Zn=5;function La(e,o,r){let s=ge(e.id,`/tasks/${encodeURIComponent(o.task)}/${r?"approve":"reject"}`);return{verb:r?n(`Approve
批准`):n(`Reject
拒绝`),icon:r?"check":"cross",dangerous:!r,body:t(b,{children:[o.wait?.message&&t("p",{children:o.wait.message}),t("label",{class:"field",children:[n(`Comment
备注`),t("input",{name:"comment",maxLength:300,autocomplete:"off"})]})]}),targets:[{name:o.task,requires:{to:"operate",namespace:e.namespace},perform:a=>$("POST",s,{comment:U(a,"comment"),attempt:o.attempt.number})}]}}var Xn=e=>e.items?.find(o=>o.wait);function Na({run:e}){let o=s=>s.wait?.kind==="approval",r=(e.tasks??[]).flatMap(s=>Xn(s)??[]).sort((s,a)=>Number(o(a))-Number(o(s)));return r.length===0?null:t(k,{tone:"info",children:[r.slice(0,Zn).map(s=>t("p",{class:"spaced wait",children:[t("strong",{children:s.task}),t(I,{cause:s.waiting_cause&&{...s.waiting_cause,task:void 0},text:s.waiting,job:S(e)}),ue.value==="zh"&&s.wait?.message&&t("q",{children:s.wait.message}),s.wait?.run_id&&t(Z,{id:s.wait.run_id}),o(s)&&t(b,{children:[t(E,{primary:!0,action:La(e,s,!0)}),t(E,{action:La(e,s,!1)})]})]},s.task)),r.length>Zn&&n(`and {n} more
另有 {n} 项`,{n:r.length-Zn})]})}function Rc({run:e}){let o=S(e),r=e.for??e.scheduled_at??(e.trigger==="delayed"&&e.not_before);return t(me,{rows:[[n(`Run
运行`),t("span",{class:"mono",children:e.id})],[n(`Version
版本`),t("a",{href:_e(o,"source",{version:e.version}),children:e.version})],[n(`Trigger
触发方式`),_(e.trigger)],[e.caller?n(`Called by
调用方`):n(`Upstream run
上游运行`),e.upstream_run_id&&t(Z,{id:e.upstream_run_id})],[n(`Due
计划时间`),r&&t(C,{at:r,job:o})],[n(`Time (run.time)
时间（run.time）`),e.run_time&&t(C,{at:e.run_time,job:o})],[n(`Started
开始时间`),t(C,{at:e.started_at,job:o})],[n(`Duration
耗时`),t(Ne,{from:e.started_at,to:e.ended_at})],[n(`Tasks finished
已结束任务`),e.tasks_total>1&&`${D(e.tasks_done)} / ${D(e.tasks_total)}`],[n(`Workspace
工作区`),e.workspace_node&&t(et,{names:[e.workspace_node]})],[n(`Parameters
参数`),e.params&&t(ht,{of:e.params})]]})}function Ac({run:e}){let o=ge(e.id,"/why",{lang:ue.value}),r=x(o,{on:["run"],run:e.id,every:vt(e)?2e3:void 0}).data;if(!r?.cause||vt(e)&&e.tasks?.some(i=>i.name===r.cause?.task&&Xn(i)))return null;let s=e.state==="succeeded"&&r.cause.kind!=="slow",a=ue.value==="zh"&&!r.untranslated?.some(({cause:i})=>i.text===r.cause?.text);return t(k,{tone:Me(e.state).tone==="good"||e.delayed_until?"info":"warn",children:t("details",{children:[t("summary",{children:t(I,{cause:a?void 0:r.cause,text:r.cause.text,job:S(e),frame:s?Pr:void 0})}),t(Rt,{why:r,job:S(e)})]})})}function Lc({run:e}){let o=st(()=>da(e),[e]),r=ka(o),s=T("view")==="graph"?"graph":"attempts",a=[["attempts",n(`Attempts
尝试`)],["graph",n(`Graph
依赖图`)]],i=e.tasks_total>1&&t($e,{label:n(`Tasks
任务`),value:s,options:a,onChange:l=>ae(F({view:l}))});return t(b,{children:[t(Rc,{run:e}),e.late_result&&t(k,{tone:e.late_result.counted?"info":"warn",children:n(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),t(Ac,{run:e}),t(Na,{run:e}),t(L,{title:n(`Tasks
任务`),actions:i,class:"attempts",children:s==="graph"?t(Io,{tasks:e.tasks?.map(Fn)??[],shape:`${e.id} ${e.version}`,linkOf:({name:l})=>F({task:l,shard:null,attempt:null})}):t(Sa,{run:e,tries:o,shown:r})}),t(xa,{run:e,shown:r})]})}function Nc({id:e}){let o=x(ge(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&vt(s)&&!s.delayed_until?700:void 0})),r=o.data;return t(j,{title:r?n(`Run of {job}
{job} 的运行`,{job:X(S(r))}):n(`Run {id}
运行 {id}`,{id:e}),heading:r&&t(b,{children:[t(Te,{id:S(r)})," ",t("span",{class:"muted",children:"/"})," ",n(`Run
运行`)]}),fill:!0,zone:G(r&&S(r)),aside:r&&t(Dn,{run:r}),actions:r&&t(b,{children:[t(E,{primary:!0,action:Kn(r,!1),shortcut:"r"}),t(E,{action:Kn(r,!0)}),t(E,{action:Aa(r)}),t(E,{action:Ra(r)}),t(E,{action:go([r])})]}),children:[t(M,{of:o,children:s=>t(Lc,{run:s})}),o.error?.status===404&&t("p",{children:[n(`Only the latest runs of a job are kept, and a skipped time has no run. The ledger still shows the outcome.
作业只保留最近的运行，被跳过的计划没有运行。结果仍可在台账中查看。`)," ",t("a",{href:"/ui/ledger",children:n(`Ledger
台账`)})]})]})}function $c(){Oe("localStorage","signedOutAt",Date.now()),er("sessionStorage"),Oe("sessionStorage","owner","")}async function $a(){Zo.leaving=!0;let e=await fetch(Ut("/logout"),{method:"POST",signal:AbortSignal.timeout(nr)}).catch(()=>null);if(!e?.headers.has("X-Rota-Node")||e.status===403)throw Zo.leaving=!1,new re(e?`HTTP ${e.status}`:n(`The node is not responding.
节点无响应。`));$c(),rr(e.ok||e.status===401?"signed-out":"unconfirmed")}function Ec({me:e,onClose:o}){let[r,s]=v(""),a=[[n(`Name
名称`),e.name??_(e.kind)],[n(`Role
角色`),_(e.role)],[e.isolated?n(`Limited to namespaces
仅限命名空间`):n(`Can change namespaces
可变更的命名空间`),e.namespaces?.join(", ")],[n(`Jobs run as
作业运行用户`),e.as?.join(", ")],[n(`Valid until
有效期至`),e.expires_at&&Be(Date.parse(e.expires_at),G())]];return t(Qe,{title:n(`Account
账户`),onClose:o,children:[t("dl",{class:"account-details",children:a.map(([i,l])=>l&&t("div",{children:[t("dt",{children:i}),t("dd",{children:l})]},i))}),!e.session&&t("p",{class:"muted",children:n(`The browser sends a password with each request. Close it to sign out.
浏览器随每个请求发送密码。关闭浏览器即可退出登录。`)}),r&&t(k,{tone:"bad",children:`${n(`You are still signed in.
你仍处于登录状态。`)} ${r}`}),t("div",{class:"actions",children:[t("button",{onClick:o,children:n(`Close
关闭`)}),e.session&&t("button",{class:"primary",onClick:()=>{$a().catch(i=>s(H(i).message))},children:n(`Sign out
退出登录`)})]})]})}function Ea({rows:e}){return t("dl",{class:"keys",children:e.map(([o,r])=>t("div",{children:[t("dt",{children:o.split(" ").map(s=>t("kbd",{children:s},s))}),t("dd",{children:r})]},o))})}function Fc(){return t(Qe,{title:n(`Keyboard shortcuts
键盘快捷键`),wide:!0,onClose:()=>Mr.value=null,children:[t("div",{class:"columns",children:[t(Ea,{rows:Jr.map(({key:e,title:o})=>[`g ${e}`,n(o)])}),t(Ea,{rows:[["Ctrl K",n(`Go to a job, run, node or page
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
许可证`)})]})]})}export{Ec as AccountDialog,xi as Apply,Ci as Audit,Ni as Autoscale,Oi as Cron,Ji as Events,ol as Form,Fc as Help,jl as Job,Gl as Ledger,ac as Node,oc as Nodes,lc as Pools,ni as Receivers,Nc as Run,Ql as Runs,Ja as Secrets,li as Silences,Ka as Tokens};
