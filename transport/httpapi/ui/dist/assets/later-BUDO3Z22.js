import{$ as ur,$b as xe,A as _,Ab as Ar,Ac as $e,B as S,Ba as br,Bb as Ve,C as Ie,D as X,Db as sn,E as N,Eb as R,Ec as Mr,F as q,Fa as Me,Fb as lo,Fc as xt,G as _e,Ga as jt,Gb as lt,Gc as an,H as be,Ha as tn,Hc as bo,I as ht,Ia as no,Ib as Lr,Ic as yo,J as Ot,Ja as yr,Jb as We,Jc as Br,K as lr,Ka as wr,Kb as ye,Kc as zr,L as cr,La as G,Lb as qe,Lc as Vr,Mb as Dt,Na as j,Nb as ke,Nc as Wr,O as T,Oa as A,Ob as Ue,Oc as qr,P as Zt,Pa as V,Pb as Le,Pc as mt,Q as ve,Qa as vr,Qb as Nr,R as E,Ra as k,Rb as co,Rc as Ur,S as ie,Sa as ae,Sb as tt,Sc as Hr,T as Je,Ta as he,Tb as mo,Ua as B,Ub as O,V as se,Va as de,Vb as we,W as U,Wa as bt,Wb as C,X as mr,Xa as Be,Xb as wt,Y as Yo,Yb as Ne,Z as dr,Za as ro,Zb as vt,_ as Xt,_a as $,_b as uo,a as b,aa as F,ab as it,ac as Z,ba as Re,bb as H,bc as ot,c as nr,ca as Yt,cb as kr,cc as $r,d as Gt,db as so,dc as po,ea as pr,eb as yt,ec as Te,fa as fr,fc as fo,g as w,ga as hr,gb as x,gc as Er,h as te,hc as I,i as fe,ib as on,ic as Fr,j as ee,jc as kt,k as at,kb as ao,kc as Or,l as Qt,lb as W,lc as jr,m as rr,ma as en,mb as Ye,mc as ct,na as gr,nb as ge,nc as Dr,o as sr,oa as eo,ob as nn,p as ar,pb as rn,pc as ho,qa as gt,qb as et,r as Kt,ra as Ae,rb as ze,s as De,sa as to,sb as io,sc as oe,t as ir,ta as oo,tb as xr,tc as M,ua as t,ub as Tr,uc as go,v as z,va as me,vb as Cr,w as pe,wa as Xe,wb as Sr,wc as Ir,xb as _r,xc as Jr,y as D,yb as Pr,z as n,zb as Rr}from"./chunk-6MAFJ4SB.js";import{a as Ha,b as Ga}from"./chunk-SQE76S5B.js";var zs=Ha((vg,Bs)=>{"use strict";var rt=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],bl=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,An=class e{static escapeForHtml(o){return new e().escapeForHtml(o)}static linkify(o){return new e().linkify(o)}static ansiToHtml(o,r){return new e().ansiToHtml(o,r)}static ansiToJson(o,r){return new e().ansiToJson(o,r)}static ansiToText(o,r){return new e().ansiToText(o,r)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let m=0;m<2;++m)for(let c=0;c<8;++c)this.PALETTE_COLORS.push(rt[m][c].color);let o=[0,95,135,175,215,255],r=(m,c,d)=>o[m]+", "+o[c]+", "+o[d],s,a,i;for(let m=0;m<6;++m)for(let c=0;c<6;++c)for(let d=0;d<6;++d)this.PALETTE_COLORS.push(r(m,c,d));let l=8;for(let m=0;m<24;++m,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(o){return o.replace(/[&<>\"]/gm,r=>r=="&"?"&amp;":r=='"'?"&quot;":r=="<"?"&lt;":r==">"?"&gt;":"")}linkify(o){return o.replace(bl,r=>`<a href="${r}">${r}</a>`)}ansiToHtml(o,r){return this.process(o,r,!0)}ansiToJson(o,r){return r=r||{},r.json=!0,r.clearLine=!1,this.process(o,r,!0)}ansiToText(o,r){return this.process(o,{hyperlinks:!!(r&&r.hyperlinks)},!1)}process(o,r,s){let a=this;r==null&&(r={});let i=o.split(r.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();r.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),r.clearLine=/\r/.test(o);let m=i.map(c=>this.processChunk(c,r,s));if(r&&r.json){let c=a.processChunkJson("",r);return c.content=l,c.clearLine=r.clearLine,m.unshift(c),r.remove_empty&&(m=m.filter(d=>!d.isEmpty())),m}else m.unshift(l);return m.join("")}processChunkJson(o,r,s){r=typeof r>"u"?{}:r;let a=r.use_classes=typeof r.use_classes<"u"&&r.use_classes,i=r.key=a?"class":"color",l={content:o,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:r.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};r.hyperlinks&&(l.link=null);let m=o.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),c=r.hyperlinks&&o.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(c&&(m=[o,"","","m",c[2]]),!m)return l;let d=l.content=m[4],p=c?[]:m[2].split(";");if(m[1]!==""||m[3]!=="m"||!s)return l;let u=this;for(c&&(u.link=c[1]||null);p.length>0;){let f=p.shift(),g=parseInt(f);if(isNaN(g)||g===0)u.fg=u.bg=null,u.decorations=[];else if(g===1)u.addDecoration("bold");else if(g===2)u.addDecoration("dim");else if(g===3)u.addDecoration("italic");else if(g===4)u.addDecoration("underline");else if(g===5)u.addDecoration("blink");else if(g===7)u.addDecoration("reverse");else if(g===8)u.addDecoration("hidden");else if(g===9)u.addDecoration("strikethrough");else if(g===21)u.removeDecoration("bold");else if(g===22)u.removeDecoration("bold"),u.removeDecoration("dim");else if(g===23)u.removeDecoration("italic");else if(g===24)u.removeDecoration("underline");else if(g===25)u.removeDecoration("blink");else if(g===27)u.removeDecoration("reverse");else if(g===28)u.removeDecoration("hidden");else if(g===29)u.removeDecoration("strikethrough");else if(g===39)u.fg=null;else if(g===49)u.bg=null;else if(g>=30&&g<38)u.fg=rt[0][g%10][i];else if(g>=90&&g<98)u.fg=rt[1][g%10][i];else if(g>=40&&g<48)u.bg=rt[0][g%10][i];else if(g>=100&&g<108)u.bg=rt[1][g%10][i];else if(g===38||g===48){let y=g===38;if(p.length>=1){let h=p.shift();if(h==="5"&&p.length>=1){let v=parseInt(p.shift());if(v>=0&&v<=255)if(!a)this.PALETTE_COLORS||u.setupPalette(),y?u.fg=this.PALETTE_COLORS[v]:u.bg=this.PALETTE_COLORS[v];else{let L=v>=16?"ansi-palette-"+v:rt[v>7?1:0][v%8].class;y?u.fg=L:u.bg=L}}else if(h==="2"&&p.length>=3){let v=parseInt(p.shift()),L=parseInt(p.shift()),J=parseInt(p.shift());if(v>=0&&v<=255&&L>=0&&L<=255&&J>=0&&J<=255){let Q=v+", "+L+", "+J;a?y?(u.fg="ansi-truecolor",u.fg_truecolor=Q):(u.bg="ansi-truecolor",u.bg_truecolor=Q):y?u.fg=Q:u.bg=Q}}}}}if(u.fg!=="ansi-truecolor"&&(u.fg_truecolor=null),u.bg!=="ansi-truecolor"&&(u.bg_truecolor=null),u.fg===null&&u.bg===null&&u.decorations.length===0&&u.link===null)return l;{let f=[],g=[],y={};return l.fg=u.fg,l.bg=u.bg,l.fg_truecolor=u.fg_truecolor,l.bg_truecolor=u.bg_truecolor,l.decorations=u.decorations,l.decoration=u.decorations.slice(-1).pop()||null,r.hyperlinks&&(l.link=u.link),l.was_processed=!0,l}}processChunk(o,r,s){r=r||{};let a=this.processChunkJson(o,r,s),i=r.use_classes;if(a.decorations=a.decorations.filter(f=>{if(f==="reverse"){a.fg||(a.fg=rt[0][7][i?"class":"color"]),a.bg||(a.bg=rt[0][0][i?"class":"color"]);let g=a.fg;a.fg=a.bg,a.bg=g;let y=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=y,a.isInverted=!0,!1}return!0}),r.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],m=[],c=[],d={},p=f=>{let g=[],y;for(y in f)f.hasOwnProperty(y)&&g.push("data-"+y+'="'+this.escapeForHtml(f[y])+'"');return g.length>0?" "+g.join(" "):""};a.isInverted&&(d["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(d["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(d["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(f=>{if(i){m.push("ansi-"+f);return}f==="bold"?m.push("font-weight:bold"):f==="dim"?m.push("opacity:0.5"):f==="italic"?m.push("font-style:italic"):f==="hidden"?m.push("visibility:hidden"):f==="strikethrough"?c.push("line-through"):c.push(f)}),c.length&&m.push("text-decoration:"+c.join(" "));let u=a.content;return(!a.link||l.length||m.length||Object.keys(d).length)&&(i?u='<span class="'+l.concat(m).join(" ")+'"'+p(d)+">"+u+"</span>":u='<span style="'+l.concat(m).join(";")+'"'+p(d)+">"+u+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(u='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+u+"</a>"),u}addDecoration(o){this.decorations.indexOf(o)<0&&this.decorations.push(o)}removeDecoration(o){let r=this.decorations.indexOf(o);for(;r>=0;)this.decorations.splice(r,1),r=this.decorations.indexOf(o)}};Bs.exports=An});var ln=200,Qa=2e3;function le(e,o,r,s="page"){let a=N(e,{...o,page_token:T(s)}),[i,l]=w({list:a,row:0}),m=Math.max(i.list===a?i.row:0,ve("row")),c=Math.min((Math.floor((m+ln/2)/ln)+1)*ln,Qa),d=N(e,{...o,page_token:T(s),per_page:c}),p=x(d,r),u=ee(a);u.current=a;let f=Qt((g,y)=>{let h=u.current;l(v=>v.list===h&&y<=v.row?v:{list:h,row:y})},[]);return{...p,rows:p.data?.items??(p.error&&[]),outdated:on(p.of)!==on(d),onRange:f,pageParam:s}}function Tt({list:{data:e}}){if(!e)return null;let o=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:o?n(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):n(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),T("page")&&t("a",{href:E({page:null,row:null}),children:n(`Newest
最新`)}),o&&t("a",{href:E({page:o,row:null}),children:n(`Older
更早`)})]})}function Pe({list:e,empty:o,...r}){let s=e.data?.next_page_token;return t(b,{children:[t(ae,{of:e}),t(M,{...r,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:!e.error&&o}),(s??T(e.pageParam))&&t("div",{class:"card-foot",children:[T(e.pageParam)&&t("a",{href:E({[e.pageParam]:null}),children:n(`First page
第一页`)}),s&&t("a",{href:E({[e.pageParam]:s}),children:n(`Next page
下一页`)})]})]})}var Ct=({children:e})=>t(ke,{children:[t(Ue,{name:"ns",label:n(`Namespace
命名空间`),main:!0}),e]}),dt=()=>({namespace:T("ns").trim()||"*"}),St=()=>t(W,{name:"namespace",label:n(`Namespace
命名空间`),defaultValue:T("ns").trim()||to(),required:!0}),_t=({id:e})=>t("strong",{title:e,children:t(vt,{id:e})}),nt=e=>({title:n(`Actions
操作`),head:t(go,{children:n(`Actions
操作`)}),width:180,cell:o=>t("span",{class:"row-actions",children:e(o).map(r=>t($,{action:r},r.verb))})});z(["off","已关闭"]);var Qr=(e,o,r=!1)=>N(`/v1/secrets/${encodeURIComponent(o)}`,{namespace:e,force:r}),Gr=e=>({verb:e?n(`Replace
替换`):n(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(b,{children:[!e&&t(b,{children:[t(W,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0,hint:n(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(St,{})]}),t("label",{class:"field",children:[n(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]})]}),targets:[{name:e?X(S(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:o=>F("PUT",Qr(e?.namespace??H(o,"namespace").trim(),e?.name??H(o,"name").trim()),{value:H(o,"value")})}]}),Ka=e=>({verb:n(`Delete
删除`),dangerous:!0,body:t(Ye,{name:"force",label:n(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:X(S(e)),requires:{to:"change secrets",namespace:e.namespace},perform:o=>F("DELETE",Qr(e.namespace,e.name,o.has("force")))}]});function Za(){let e=le("/v1/secrets",dt(),{on:["audit"]}),o=location.protocol==="https:",r=x(o?null:"/v1/secure").data,s=o||r?.dev,a=Ae({to:"change secrets"});return t(j,{title:n(`Secrets
机密`),actions:s&&t($,{action:Gr()}),children:[t("p",{class:"description",children:[n(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),r&&!s&&!a&&t(k,{tone:"info",children:[n(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(Ct,{}),t(Pe,{label:n(`Secrets
机密`),list:e,columns:[{title:n(`Name
名称`),cell:i=>t(_t,{id:S(i)})},{title:n(`Last set
上次设置`),width:oe,cell:i=>t(C,{at:i.set_at})},{title:n(`By
操作者`),cell:i=>t(I,{text:Te(i.set_by)})},nt(i=>[...s?[Gr(i)]:[],Ka(i)])],keyOf:S,empty:n(`There are no secrets.
没有机密。`)})]})}var Xa=/^(0|(\d+(\.\d+)?(ns|us|ms|[smhdw]))+)$/;function wo(e,o,r){let s=et(e,o);if(!s||Xa.test(s))return s;throw new se(n(`{value} is not a duration. Enter a number with a unit (s, m, h, d or w), such as {example}.
{value} 不是有效的时长。请输入带单位（s、m、h、d 或 w）的数字，例如 {example}。`,{value:s,example:r}))}z(["isolated","隔离"]);var Kr="abcdefghijklmnopqrstuvwxyz234567",Ya=52;async function ei(e){let o=Array.from(crypto.getRandomValues(new Uint8Array(Ya)),i=>Kr[i%Kr.length]).join(""),r=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(o))),s={name:et(e,"name"),role:H(e,"role"),isolated:e.has("isolated"),namespaces:ze(e,"namespaces"),as:ze(e,"as"),expires_in:wo(e,"expires","90d"),digest:btoa(String.fromCharCode(...r))},a=await F("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${o}`}}function ti(){let[e,o]=w("viewer"),[r,s]=w(!1);return t(b,{children:[t(W,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0}),t(ge,{name:"role",label:n(`Role
角色`),options:["viewer","operator","admin"].map(a=>[a,_(a)]),onChange:a=>o(a.currentTarget.value)}),e!=="admin"&&t(Ye,{name:"isolated",label:n(`Isolated: it can read only its own namespaces
隔离：只能读取自己的命名空间`),checked:r,onChange:()=>s(!r)}),(e==="operator"||e==="viewer"&&r)&&t(W,{name:"namespaces",label:n(`Namespaces
命名空间`),required:!0,hint:`${n(`Separated by commas.
用逗号分隔。`)} ${n(`* means all namespaces.
* 表示所有命名空间。`)}`}),e==="operator"&&t(W,{name:"as",label:n(`Jobs run as
作业运行用户`),hint:n(`Users, separated by commas. Without a user, the token cannot apply or delete jobs.
用户名，用逗号分隔。未指定用户时，此令牌不能应用或删除作业。`)}),t(W,{name:"expires",label:n(`Expires after
有效期`),placeholder:"90d",hint:`${n(`For example, 90d for 90 days or 12h for 12 hours.
例如，90d 表示 90 天，12h 表示 12 小时。`)} ${n(`Leave empty for a token that never expires.
留空则永不过期。`)}`})]})}var Zr=e=>({verb:n(`Create a token
创建令牌`),icon:"plus",body:t(ti,{}),targets:[{name:"",requires:{to:"administer"},perform:o=>ei(o).then(e)}]});z(["expired","已过期"],["worker","工作节点"]);var oi=({name:e,role:o})=>({verb:n(`Revoke
吊销`),dangerous:!0,body:t(b,{children:[t("p",{children:o==="worker"?n(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):n(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),gt.value?.kind==="token"&&gt.value.name===e&&t(k,{tone:"warn",children:n(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>F("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),ni=e=>e.revoked_at?"revoked":e.expires_at&&O(e.expires_at)<=Re()?"expired":"valid",ri=({role:e,isolated:o,job:r,namespaces:s,as:a})=>[_(e),o&&n(`isolated
隔离`),r&&X(S(r)),s?.join(", "),a&&n(`as {users}
运行用户 {users}`,{users:a.join(", ")})].filter(Boolean).join(" · "),si=()=>[{title:n(`Name
名称`),share:16,cell:({name:e})=>t(_t,{id:e})},{title:n(`State
状态`),width:110,cell:e=>t(R,{state:ni(e)})},{title:n(`Rights
权限`),cell:e=>t(I,{text:ri(e)})},{title:n(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(C,{at:e.revoked_at??e.expires_at})},{title:n(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(C,{at:e.last_used_at})},{title:n(`Created by
创建者`),width:180,show:"wide",cell:e=>t(I,{text:Te(e.created_by)})},{...nt(e=>e.revoked_at?[]:[oi(e)]),width:100}];function ai({token:{name:e,token:o=""},onHide:r}){let s=()=>{navigator.clipboard.writeText(o).then(()=>Be(n(`Copied.
已复制。`)),()=>Be(n(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(k,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:n(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:o}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:n(`Copy
复制`)}),t("button",{onClick:r,children:n(`Close
关闭`)})]})]})})}function ii(){let e=le("/v1/tokens",{},{on:["audit"]}),o=x("/v1/secure").data,[r,s]=w(),a=isSecureContext&&o?.pin;return t(j,{title:n(`Tokens
令牌`),actions:a&&!r&&t($,{action:Zr(s)}),children:[o&&!o.secured&&t(k,{tone:"warn",children:[n(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),o&&!a&&t(k,{tone:"info",children:n(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),r&&t(ai,{token:r,onHide:()=>s(void 0)}),t(Pe,{label:n(`Tokens
令牌`),list:e,columns:si(),keyOf:({id:i})=>i,empty:n(`There are no tokens.
没有令牌。`)})]})}function li(){return gt.value?Ae({to:"administer"})?t(j,{title:n(`Tokens
令牌`),children:t(k,{tone:"info",children:n(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(ii,{}):t(he,{})}function ci(){let[e,o]=w("slack"),r={slack:"Slack",dingtalk:n(`DingTalk
钉钉`),feishu:n(`Feishu
飞书`),wecom:n(`WeCom
企业微信`),email:n(`Email
电子邮件`),pagerduty:"PagerDuty",webhook:"Webhook"};return t(b,{children:[t(ge,{name:"kind",label:n(`Type
类型`),options:Object.entries(r),value:e,onChange:s=>o(s.currentTarget.value)}),e==="email"&&t(b,{children:[t(W,{name:"server",label:n(`Mail server
邮件服务器`),placeholder:"mail.example.com:587",required:!0}),t(W,{name:"from",label:n(`Sender
发件人`),required:!0}),t(W,{name:"to",label:n(`Recipients, separated by commas
收件人（用逗号分隔）`),required:!0}),t(W,{name:"username",label:n(`User name
用户名`)}),t(W,{name:"password",label:n(`Password
密码`),class:"masked"})]}),e==="pagerduty"&&t(W,{name:"routing_key",label:n(`Routing key
路由密钥`),class:"masked",required:!0}),e!=="email"&&e!=="pagerduty"&&t(W,{name:"url",label:n(`Webhook URL
Webhook 地址`),type:"url",required:!0}),["dingtalk","feishu","webhook"].includes(e)&&t(W,{name:"secret",label:n(`Signing secret
签名密钥`),class:"masked"})]})}async function mi(e,o=H(e,"namespace").trim()){let s=Object.fromEntries(["name","kind","url","secret","routing_key","server","from","username","password"].map(l=>[l,et(e,l)])),a={jobs:[],receivers:[{...s,namespace:o,to:ze(e,"to")}]};if(!(await F("POST","/v1/dry-run",a)).receivers?.[0]?.created)throw new se(n(`A receiver with this name already exists. Choose another name.
已存在同名接收方，请换一个名称。`));await F("PUT","/v1/jobs",a)}var vo=e=>({verb:n(`Add a receiver
添加接收方`),icon:"plus",body:t(b,{children:[t("p",{children:n(`The receiver is notified about the problems of all jobs in its namespace.
接收方会收到其命名空间内所有作业的问题通知。`)}),t(W,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0}),e===void 0&&t(St,{}),t(ci,{})]}),targets:[{name:"",requires:{to:"apply",namespace:e},perform:o=>mi(o,e)}]});var cn=({spec:{namespace:e="default",name:o}})=>S({namespace:e,name:o});function di(e){let{namespace:o,name:r}=e.spec,s=(l="")=>N(`/v1/receivers/${encodeURIComponent(r)}${l}`,{namespace:o}),a=X(cn(e)),i=async()=>{let{delivered:l,error:m=""}=await F("POST",s("/test"));if(!l)throw new se(n(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:m}))};return[{verb:n(`Test
测试`),body:t("p",{children:n(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:o},perform:i}]},{verb:n(`Delete
删除`),dangerous:!0,body:t("p",{children:n(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:{to:"apply",namespace:o},perform:()=>F("DELETE",s())}]}]}var ui=({failures:e,withheld:o,messages:r})=>e?"failing":o?"withheld":r>0?"ok":"unused",pi=()=>[{title:n(`Name
名称`),share:16,cell:e=>t(_t,{id:cn(e)})},{title:n(`State
状态`),width:110,cell:e=>t(R,{state:ui(e)})},{title:n(`Destination or error
目标地址或错误`),cell:({spec:e,to:o,failures:r,last_error:s,withheld:a})=>t(I,{text:r?s:a??`${e.kind} · ${o}`})},{title:n(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>D(e)},{title:n(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(C,{at:e.sent_at})},{title:n(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>D(e)},{...nt(di),width:150}],fi=()=>[{title:n(`Time
时间`),width:180,show:"minor",cell:e=>t(C,{at:e.occurred_at})},{title:n(`Subject
对象`),share:16,cell:e=>e.job?t(xe,{id:S(e)}):t(I,{text:e.subject})},{title:n(`State
状态`),width:110,cell:e=>t(R,{state:e.status})},{title:n(`Event
事件`),width:100,show:"minor",cell:e=>t(I,{text:_(e.event)})},{title:n(`Receiver
接收方`),share:14,cell:e=>t(I,{text:e.receiver??e.to})},{title:n(`Last error
最近的错误`),cell:e=>t(I,{text:e.last_error})},{title:n(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(C,{at:e.status==="pending"?e.next_at:null})}];function hi(){let e={on:["notification","audit"]},o=le("/v1/receivers",dt(),e),r=le("/v1/notifications",dt(),e,"notifications");return t(j,{title:n(`Receivers
接收方`),actions:t($,{primary:!0,action:vo()}),children:[t("p",{class:"description",children:n(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(Ct,{}),t(Pe,{label:n(`Receivers
接收方`),list:o,columns:pi(),keyOf:cn,empty:n(`There are no receivers.
没有接收方。`)}),t(A,{title:n(`Undelivered notifications
未送达的通知`),children:t(Pe,{label:n(`Undelivered notifications
未送达的通知`),list:r,columns:fi(),keyOf:({seq:s})=>String(s),empty:n(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}z(["expired","已过期"]);function gi(){let e={job:n(`Job
作业`),labels:n(`Labels
标签`),...!Ae({to:"administer"})&&{node:n(`Node
节点`)}},[o,r]=w("job");return t(b,{children:[t(ge,{name:"kind",label:n(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>r(s.currentTarget.value)}),t(W,{name:o,label:e[o]??"",required:!0,autofocus:!0,placeholder:o==="labels"?"team=data, tier=batch":void 0},o),o!=="node"&&t(St,{})]})}var bi=e=>({namespace:H(e,"namespace").trim(),job:H(e,"job").trim(),labels:ze(e,"labels"),node:H(e,"node").trim()}),yi=()=>({verb:n(`Create a silence
创建静音`),icon:"plus",body:t(b,{children:[t(gi,{}),t(Br,{})]}),targets:[{name:"",requires:{to:"operate"},perform:e=>F("POST","/v1/silences",{...bi(e),...zr(e)})}]}),wi=()=>[{title:n(`Subject
对象`),cell:e=>t("strong",{children:t(I,{text:Vr(e)})})},{title:n(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(R,{state:e?"expired":"muted"})},{title:n(`Ends
结束时间`),width:180,cell:e=>t(C,{at:e.ends_at})},{title:n(`Reason
原因`),cell:({reason:e})=>t(I,{text:e})},{title:n(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t(I,{text:e})},{title:n(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>D(e)},{...nt(e=>e.ended?[]:[{...Wr(e),verb:n(`Expire
结束`)}]),width:100}];function vi(){let e=T("ended")!=="",o=le("/v1/silences",{...dt(),ended:e},{on:["audit","notification"],every:1e4});return t(j,{title:n(`Silences
静音`),actions:t($,{action:yi()}),children:[t("p",{class:"description",children:n(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(Ct,{children:t(Ye,{label:n(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>ie(Dt({ended:e?null:1}))})}),t(Pe,{label:n(`Silences
静音`),list:o,columns:wi(),keyOf:({id:r})=>r,empty:n(`There are no silences.
没有静音。`)})]})}function ko({label:e,text:o,onChange:r,diagnostics:s,reveal:a}){let i=ee(null),[l,m]=w(),c=ee({label:e,text:o,onChange:r});c.current={label:e,text:o,onChange:r},te(()=>{let p;return import("./codeview-52VVUJUO.js").then(({CodeView:u})=>{let{label:f,text:g,onChange:y}=c.current,h=y&&(v=>c.current.onChange?.(v));i.current&&m(p=new u(i.current,f,g,h))},()=>m("failed")),()=>p?.destroy()},[]);let d=l==="failed"?void 0:l;return fe(()=>d?.setText(o),[d,o]),te(()=>d?.mark(s??[]),[d,s]),te(()=>a&&d?.reveal(a),[d,a]),t(b,{children:[!l&&t(he,{}),l==="failed"&&t(k,{tone:"bad",children:n(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!d})]})}function Xr(e){let[o,r]=e,s=o===255&&r===254?"utf-16le":o===254&&r===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function Yr(e){let o=new Map,r=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?o.set(i,l):s.trim()&&(r||=a+1)}),{values:Object.fromEntries(o),bad:r}}async function xo(e){if(e.size>16777216)throw new se(n(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let o=Xr(new Uint8Array(await e.arrayBuffer()));if(o===void 0)throw new se(n(`{name} is not a UTF-8 text file. Save it as UTF-8 and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return o}z(["off","已关闭"]);var xi={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},Ti=e=>e==="crontab"||e==="systemd",es="*";async function Ci(e,o){let r=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(r.map(u=>[u,H(e,u).trim()])),l=H(e,"text"),m=l.trim()?[...o,{name:s,text:l}]:o,c=a===es?{anywhere:!0}:{node:a},{parts:d,notes:p}=await F("POST","/v1/import",{format:s,files:m,...c,...i});if(d.length>1)throw new se(n(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:d[0]??"",notes:p}}function mn({name:e,label:o,options:r}){return t("label",{class:"field",children:[o,t("select",{name:e,children:r.map(([s,a])=>t("option",{value:s,children:a},s))})]})}function Si(){let[e,o]=w(""),r=x(N("/v1/nodes",{q:e.trim()})).data,s=(r?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=w(!1);return r?.next_page_token&&!a&&i(!0),t(b,{children:[a&&t("label",{class:"field",children:[n(`Filter by name
按名称筛选`),t("input",{type:"search",autocomplete:"off",value:e,onInput:l=>o(l.currentTarget.value)})]}),t(mn,{name:"node",label:n(`Node
节点`),options:[...s,[es,n(`Any node
任意节点`)]]},s.join())]})}function _i({format:e}){return t(b,{children:[Ti(e)&&t(Si,{}),t("label",{class:"field",children:[n(`Time zone
时区`),t("input",{name:"timezone",placeholder:"UTC",autocomplete:"off"})]}),t("label",{class:"field",children:[n(`Default user
用户（条目未指定时）`),t("input",{name:"user",autocomplete:"off"})]}),t("label",{class:"field",children:[n(`Mail server
邮件服务器`),t("input",{name:"smtp",placeholder:"localhost:25",autocomplete:"off"})]}),e==="crontab"&&t(b,{children:[t(mn,{name:"kind",label:n(`Crontab type
crontab 类型`),options:[["",n(`Detect automatically
按内容判断`)],["user",n(`User crontab
用户 crontab`)],["system",n(`System crontab
系统 crontab`)],["anacron","anacron"]]}),t(mn,{name:"cron",label:n(`Cron implementation
cron 程序`),options:[["",n(`Unknown
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function ts({onImported:e,onClose:o}){let[r,s]=w("crontab"),[a,i]=w([]),[l,m]=w(!1),[c,d]=w({}),p=ee(null),u=h=>d({error:U(h).message}),f=h=>{d({}),Promise.all(Array.from(h??[],async v=>({name:v.name,text:await xo(v)}))).then(v=>i(L=>[...L.filter(({name:J})=>!v.some(Q=>Q.name===J)),...v]),u)},g=h=>{h.dataTransfer?.types.includes("Files")&&(h.preventDefault(),h.type==="drop"&&f(h.dataTransfer.files))},y=h=>{h.preventDefault(),d({busy:!0}),Ci(new FormData(h.currentTarget),a).then(e).then(o,u)};return t(Xe,{wide:!0,title:n(`Import from another scheduler
从其他调度器导入`),onClose:o,children:t("form",{class:"import",onSubmit:y,onDragOver:g,onDrop:g,children:[t("div",{class:"options",children:[t("label",{class:"field",children:[n(`Format
格式`),t("select",{name:"format",value:r,onChange:h=>s(h.currentTarget.value),children:Object.entries(xi).map(([h,v])=>t("option",{value:h,children:v},h))})]}),t(_i,{format:r})]}),t("label",{class:"field",children:[n(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:h=>m(h.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:h})=>t("span",{class:"tag",children:h},h)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:n(`Remove the files
移除文件`)})]}),c.error&&t(k,{tone:"bad",children:c.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>p.current?.click(),children:n(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:p,onChange:({currentTarget:h})=>{f(h.files),h.value=""}}),t("button",{type:"submit",class:"primary",disabled:c.busy===!0||!l&&a.length===0,children:n(`Open in the editor
放入编辑器`)})]})]})})}z(["leader","主节点"]);var Pi=400,Ri=1e3;async function Ai({name:e,text:o,variables:r,shadow:s},a){let{values:i,bad:l}=Yr(r);if(l)throw new se(n(`Line {n} of the variables must have the form NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:l}),400);return F("POST",N("/v1/plan",{namespace:a,with_body:!0}),{files:[{name:e,text:o}],variables:i,shadow:s})}function To({name:e,text:o,variables:r,shadow:s},a){let[i,l]=w({answered:""}),[m,c]=w(0),d=ee({busy:!1,missed:!1,took:0});te(()=>{let u=0,f=()=>{u=0,c(g=>g+1)};return gr(()=>({on:["job","pool","leader"]}),()=>u||=setTimeout(f,Math.max(Ri,kr(d.current.took))))},[]),te(()=>{if(!i.error||!so(i.error))return;let u=setTimeout(()=>c(f=>f+1),yt);return()=>clearTimeout(u)},[i]);let p=JSON.stringify([e,o,r,s,a]);return te(()=>{let u=d.current,g=setTimeout(()=>{if(u.missed=u.busy)return;u.busy=!0;let y=performance.now();Ai({name:e,text:o,variables:r,shadow:s},a).then(h=>l({answered:p,plan:h}),h=>l({answered:p,error:U(h)})).finally(()=>{u.busy=!1,u.took=performance.now()-y,u.missed&&c(h=>h+1)})},Pi);return()=>clearTimeout(g)},[p,e,o,r,s,a,m]),{...i,request:p}}var He=100,It=({jobs:e,pools:o=[],receivers:r=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...o,...r,...s].some(({changed:a})=>a),Co=({created:e,changed:o})=>e?"create":o?"update":"none",So=({of:e})=>e.length>He?t(V,{children:n(`and {n} more
另有 {n} 项`,{n:e.length-He})}):null;function os({of:e=[]}){return t(b,{children:e.slice(0,He).map(o=>t(k,{tone:"warn",children:o},o))})}function ns({error:e,onReveal:o}){return e.diagnostics.length===0?t(k,{tone:"bad",children:e.message}):t(b,{children:[e.diagnostics.slice(0,He).map((r,s)=>t(k,{tone:"bad",children:[r.line>0&&t("button",{class:"link place",onClick:()=>o(r),children:[r.file,":",r.line,":",r.column]})," ",t("strong",{lang:"en",children:r.summary}),t("p",{lang:"en",children:r.detail})]},s)),t(So,{of:e.diagnostics})]})}function Li({job:e,zone:o}){return t("section",{class:"planned",children:[t("h3",{children:[t(R,{state:e.action})," ",t(vt,{id:S(e.job)}),e.paused&&t(R,{state:"paused"}),e.shadow&&t(R,{state:"shadow"})]}),!!e.changes?.length&&t(ao,{changes:e.changes}),!!e.next?.length&&t("small",{children:n(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":n(`Due next
即将触发`),children:e.next.map(r=>t("li",{children:t(C,{at:r,zone:o})},r))})]})}function rs({of:e=[]}){return t(b,{children:e.slice(0,He).map(o=>t("section",{class:"planned",children:[t("h3",{children:[t(R,{state:Co(o)})," ",n(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:S(o),kind:o.kind})]}),o.attributes&&t("small",{children:o.attributes.join(", ")})]},S(o)))})}function ss({of:e=[]}){return t(b,{children:e.slice(0,He).map(({kind:o,namespace:r,name:s="",...a})=>t("section",{class:"planned",children:t("h3",{children:[t(R,{state:Co(a)})," ",o==="calendar"?n(`Calendar {name}
日历 {name}`,{name:S({namespace:r,name:s})}):n(`Defaults for namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:r})]})},`${o} ${r}/${s}`))})}function as({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:n(`Import notes
导入说明`)}),e.length===0&&t("p",{class:"muted",children:n(`Everything was converted.
所有内容均已转换。`)}),e.slice(0,He).map(({file:o,line:r,level:s,message:a},i)=>t("p",{children:[t(R,{state:s})," ",t("span",{class:"mono",children:r?`${o}:${r}`:o})," ",t("span",{lang:"en",children:a})]},i)),t(So,{of:e})]})}function _o({plan:e}){let o=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,r=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(b,{children:[t(os,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:t("h3",{children:[t(R,{state:Co(s)})," ",n(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]})},s.name)),t(rs,{of:e.receivers}),t(ss,{of:e.declared}),r.slice(0,He).map(s=>t(Li,{job:s,zone:o(s)},S(s.job))),t(So,{of:r}),!It(e)&&t(V,{children:n(`Nothing would change.
没有任何变更。`)})]})}function is({answer:e}){return t("div",{class:"saved",role:"status",children:[t(k,{tone:"info",children:n(`Saved.
已保存。`)}),t(os,{of:e.warnings}),t(rs,{of:e.receivers}),t(ss,{of:e.declared}),e.items.slice(0,He).map(o=>t("section",{class:"planned",children:t("h3",{children:[t(R,{state:Co(o)})," ",t(uo,{id:S(o.job)}),o.shadow&&t(R,{state:"shadow"}),t("span",{class:"muted",children:n(`Version {version}
版本 {version}`,{version:String(o.version)})})]})},S(o.job))),t(So,{of:e.items})]})}var dn="(form)";async function un(e,o){let r=await F("GET",q(e,"",{version:o}));return r.inherits_notify&&r.spec&&(r.spec.notify=r.spec.notify?.filter(({task:s})=>s)),r}async function Po({apply:e},o){try{return await F("PUT","/v1/jobs",{...e,expect:o.length>0?o:void 0})}catch(r){if(!U(r).message.includes('unknown field "expect"'))throw r;return F("PUT","/v1/jobs",e)}}var pn=async e=>(await F("POST","/v1/print",{job:e})).text??"";function ls(e,o){let r=`${e} ${o}`,[s,a]=w({});return te(()=>{if(!o)return;let i=!1;return un(e,o).then(({spec:l={}})=>pn(l)).then(l=>i||a({data:l,of:r}),l=>i||a({error:U(l),of:r})),()=>{i=!0}},[e,o,r]),s.of===r?s:{}}function Ro(e){let o=e?q(e,"/versions"):null,{data:r,of:s}=x(o,{on:["job"],job:e});return s===o&&r?.items||[]}var fn=e=>e.replace(/^([\da-f]{12})[\da-f]{28,52}(?=-dirty$|$)/,"$1");function Ao({versions:e,form:o}){let{file:r="",commit:s}=e.find(a=>a.commit)??e[0]??{};return s?t(k,{tone:"warn",children:n(`This job comes from Git ({file}, commit {commit}). Change it there: the next apply from Git undoes a change that is made here.
此作业来自 Git（{file}，提交 {commit}）。请在 Git 中修改：下次从 Git 应用时，在此处所做的更改会被覆盖。`,{file:r,commit:fn(s)})}):!o||!r||r===dn?null:t(k,{tone:"info",children:n(`This job was applied from {file}. The form keeps all settings, but not the comments and variables of that file.
此作业应用自 {file}。表单会保留所有设置，但不保留该文件中的注释和变量。`,{file:r})})}var Ni=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`;function cs({original:e,version:o,namespace:r}){let s=`draft ${T("job")}`,[a,i]=w(()=>({...Kt("sessionStorage",s)})),[l,m]=w({}),[c,d]=w(),[p,u]=w(),[f,g]=w(!1),y=ee(null),h={...e,...a},{plan:v,error:L,request:J,answered:Q}=To(h,r),ue=Q===J,ne=l.saved?.request===J?l.saved.answer:void 0;fe(()=>De("sessionStorage",s,ne?void 0:a),[s,a,ne]);let Se=P=>{i(K=>({...K,...P,base:K.base??(P.text===void 0?void 0:o)})),m(K=>({...K,saved:void 0})),d(void 0)},Oe=P=>m({error:U(P).message}),re=Ae({to:"apply"}),ft=ue&&v!==void 0&&It(v)&&!l.busy&&!ne,Ft=async()=>{if(!v)return;m({busy:!0});let P=o===void 0?[]:v.jobs.filter(({job:ce})=>S(ce)===T("job")),K=await Po(v,P.map(({job:ce,action:je})=>({job:ce,version:je==="create"?0:o??0})));m({saved:{request:J,answer:K}}),i(ce=>({...ce,base:K.items.find(({job:je})=>S(je)===T("job"))?.version??ce.base})),eo()},qt=P=>{let K=P.files?.[0];K&&xo(K).then(ce=>Se({name:K.name,text:ce,notes:void 0}),ce=>d(U(ce).message)),P.value=""},Ut=t(b,{children:[h.text!==e.text&&!ne&&t("button",{onClick:()=>i({}),children:n(`Discard changes
放弃修改`)}),t("button",{onClick:()=>y.current?.click(),children:n(`Open a file
打开文件`)}),t("button",{"aria-disabled":re!=="",title:re||void 0,onClick:()=>g(!re),children:n(`Import
导入`)}),f&&t(ts,{onImported:Se,onClose:()=>g(!1)}),t("input",{type:"file",hidden:!0,ref:y,onChange:P=>qt(P.currentTarget)})]}),Zo=t(b,{children:[t("label",{class:"shadow-mode",title:n(`New jobs record their scheduled times, but start no runs until you release them.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:h.shadow??!1,onChange:P=>Se({shadow:P.currentTarget.checked})}),n(`Shadow mode
影子模式`)]}),t(ro,{class:"primary save",off:!ft,denied:re,onClick:()=>{Ft().catch(Oe)},children:n(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t(A,{title:h.name,actions:Ut,children:[t(ko,{label:n(`Job file
作业文件`),text:h.text,onChange:P=>Se({text:P}),diagnostics:ue?L?.diagnostics.filter(({file:P})=>P===h.name):void 0,reveal:p}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[n(`Namespace
命名空间`),t("input",{value:T("ns"),placeholder:r,onInput:P=>Je({ns:P.currentTarget.value})})]}),t("label",{class:"field",children:[n(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:h.variables,onInput:P=>Se({variables:P.currentTarget.value})})]})]})]}),t(A,{title:n(`Planned changes
保存后的效果`),actions:Zo,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":n(`Planned changes
保存后的效果`),"aria-busy":!ue,children:[a.base!==void 0&&o!==void 0&&o>a.base&&t(k,{tone:"warn",children:n(`You started editing version {base}. Saving will replace version {version}, which was applied after that.
您的修改基于版本 {base}。保存将覆盖此后应用的版本 {version}。`,{base:String(a.base),version:String(o)})}),en.value&&t(k,{tone:"warn",children:en.value}),l.error&&t(k,{tone:"bad",children:l.error}),c&&t(k,{tone:"bad",children:c}),ne&&t(is,{answer:ne}),re&&t(k,{tone:"info",children:re}),L&&!re&&t(ns,{error:L,onReveal:P=>u({...P})}),a.notes&&t(as,{of:a.notes}),v&&!ne&&t(_o,{plan:v})]})})]})}var $i=({form:e,text:o,verified:r})=>e==="json"||!r&&/\b(var|local)[.[]|\bfile\(/.test(o);function Ei({job:e,source:o,namespace:r}){let s=$i(o)&&T("form")!=="hcl",a=ls(e,s?o.version:0),{name:i}=Ie(e);return t(b,{children:[s&&o.form==="hcl"&&t(k,{tone:"info",children:[n(`The job's file uses variables or other files, so the editor shows their values.
此作业的文件使用了变量或其他文件，因此编辑器显示的是它们的值。`)," ",t("a",{href:E({form:"hcl"}),children:n(`Edit the original source
编辑应用时的原文`)})]}),t(B,{of:s?a:{data:o.text},children:l=>t(cs,{version:o.version,original:{name:`${i}.${s?"hcl":o.form}`,text:l,variables:""},namespace:r})})]})}function Fi(){let e=T("job"),o=e?q(e,"/source"):null,r=x(o,{on:["job"],job:e}),s=Ro(e),a=T("ns").trim()||(e?Ie(e).namespace:oo()),i=t("a",{class:"button",href:N("/ui/edit",{job:e}),children:n(`Use the form
使用表单`)});return t(j,{title:n(`Apply
应用`),actions:i,fill:!0,children:[t(Ao,{versions:s}),mt.value?e?t(B,{of:r.error||r.of===o?r:{},children:l=>t(Ei,{job:e,source:l,namespace:a},[mt.value,e].join())}):t(cs,{original:{name:"jobs.hcl",text:Ni,variables:""},namespace:a},mt.value):t(he,{})]})}function hn({of:{principal:e,kind:o,claimed:r,address:s}}){let a=[e&&_(o),r&&n(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??_(o)} · ${a}`,children:[e??_(o)," ",t("small",{children:a})]})}var Oi=()=>[{title:n(`Time
时间`),width:oe,cell:e=>t(C,{at:e.time})},{title:n(`Change
操作`),width:160,cell:e=>_(e.command)},{title:n(`Subject
对象`),cell:({subject:e})=>t(I,{text:e})},{title:n(`By
操作者`),cell:e=>t(hn,{of:e})}];function ji(){let e={subject:T("subject").trim(),principal:T("principal").trim()},o=le("/v1/audit",e,{on:["audit"]});return t(j,{title:n(`Audit
审计`),fill:!0,children:[t(ke,{children:[t(Ue,{name:"subject",label:n(`Filter by subject
按对象筛选`),main:!0}),t(Ue,{name:"principal",label:n(`Exact user
操作者（全名）`)})]}),t(ae,{of:o}),t(M,{main:!0,label:n(`Audit
审计`),columns:Oi(),rows:o.rows,outdated:o.outdated,keyOf:({seq:r})=>String(r),onRange:o.onRange,empty:!o.error&&n(`No change matches the filter.
没有符合条件的操作。`)}),t(Tt,{list:o})]})}var Di=.85;function Ce({used:e,limit:o,text:r}){let s=o>0?Math.min(e/o,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=Di?"warn":"busy",style:{width:`${s*100}%`}})}),r??`${D(e)} / ${D(o)}`]})}function Jt(e){let o=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),r=e/1024**o;return`${r.toFixed(o>0&&r<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][o]??""}`}var gn=(e=0)=>`${Math.round(e*100)}%`,Ii=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${n(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min,max:e.max})}`;function Ji({steps:e}){return t("span",{class:"spaced",children:e.map(({request:o,state:r,name:s,error:a})=>t("span",{title:a,children:t(R,{state:r,children:[s,_(r),a].filter(Boolean).join(" · ")})},o))})}var Mi=()=>[{title:n(`Time
时间`),width:oe,cell:({at:e})=>t(C,{at:e})},{title:n(`Decision
决策`),width:190,cell:({kind:e,nodes:o,want:r})=>`${e==="up"?n(`Scale up
扩容`):n(`Scale down
缩容`)} ${o} → ${r}`},{title:n(`Load
负载`),width:80,show:"minor",cell:({load:e})=>gn(e)},{title:n(`Reason
原因`),cell:({reason:e})=>t(I,{text:e})},{title:n(`Steps
步骤`),cell:Ji}];function Bi({events:e}){let o=e.flatMap(({steps:r})=>r.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return o===""?null:t(k,{tone:"bad",children:[n(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在供应方释放它们，然后执行：`,{requests:o})," ",t("code",{children:"rota autoscale resume"})]})}function zi({settings:e}){let o=x("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,r=s=>o?o.servers[s]+o.workers[s]:0;return t("div",{class:"card padded",children:t(de,{rows:[[n(`Provider
提供方`),e.provider?_(e.provider):n(`off
已关闭`)],[n(`Nodes ready
就绪节点`),o&&String(r("ready_for_jobs"))],[n(`Load
负载`),o&&t(Ce,{used:r("load"),limit:r("capacity")})],[n(`Limits
范围`),e.provider&&n(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[n(`Limits by time of day
分时段范围`),e.hours?.map(Ii).join(" · ")],[n(`New nodes per hour
每小时最多新增`),e.max_per_hour],[n(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[n(`Scale up above
扩容阈值`),e.provider&&gn(e.scale_up_at)],[n(`Scale down below
缩容阈值`),e.provider&&gn(e.scale_down_at)],[n(`Window
观察窗口`),e.provider&&qe(e.window)],[n(`Scale-up cooldown
扩容冷却`),e.provider&&qe(e.up_cooldown)],[n(`Scale-down cooldown
缩容冷却`),e.provider&&qe(e.down_cooldown)]]})})}function Vi(){let e=x("/v1/autoscale",{on:["node","audit"],every:5e3});return t(j,{title:n(`Autoscaling
自动伸缩`),children:t(B,{of:e,children:({settings:o,events:r})=>t(b,{children:[t(Bi,{events:r}),t(zi,{settings:o}),t(A,{title:n(`Decisions
决策`),children:o.provider||r.length>0?t(M,{label:n(`Decisions
决策`),columns:Mi(),rows:r,keyOf:({index:s})=>String(s),empty:n(`None yet.
暂无。`)}):t(V,{children:[t("p",{children:n(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}z(["off","已关闭"]);var bn=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],Wi=["UTC",...Intl.supportedValuesOf("timeZone")];function qi({dst:e}){if(!e)return null;let o=e==="gap"?n(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):n(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:o,children:[t(R,{state:"late",children:_(e)}),o]})}var Ui=e=>[{title:n(`Due
计划时间`),width:oe,cell:({time:o})=>t(C,{at:o,zone:e})},{title:e,width:230,show:"minor",cell:({time:o})=>t("span",{class:"mono local",children:o})},{title:n(`From now
距现在`),width:130,cell:({time:o})=>t(wt,{at:o})},{title:n(`Daylight saving
夏令时`),cell:qi}];function yn({name:e,label:o,placeholder:r,list:s}){return t("label",{class:"field",children:[o,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:T(e),placeholder:r,spellcheck:!1,autocomplete:"off",onInput:a=>Je({[e]:a.currentTarget.value})})]})}function Hi(){let e=T("expr").trim()||bn[0],o=T("tz").trim()||"UTC",r=x(N("/v1/cron",{expr:e,tz:o,after:T("after").trim(),lang:pe.value}),{every:1e4});return t(j,{title:n(`Cron
Cron`),zone:G(void 0,o),children:[t("div",{class:"card padded cron",children:[t(yn,{name:"expr",label:n(`Expression
表达式`),placeholder:bn[0]??""}),t(yn,{name:"tz",label:n(`Time zone
时区`),placeholder:o,list:"zones"}),t(yn,{name:"after",label:n(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),t("datalist",{id:"zones",children:Wi.map(s=>t("option",{value:s},s))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:n(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),bn.map(s=>t("a",{class:"tag mono",href:E({expr:s}),children:s},s))]})]}),t(B,{of:r,children:({words:s,timezone:a,times:i})=>t(A,{title:s,class:"cron-times",children:t(M,{label:n(`Due times
计划时间`),columns:Ui(a),rows:i,keyOf:({time:l})=>l,empty:n(`This expression has no future times.
不会再触发。`)})})})]})}z(["leader","主节点"]);function Gi({from:e,until:o,restarted:r}){let s=ye(O(o)-O(e)),a=r?n(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):n(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:O(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var Qi=()=>[{title:n(`Time
时间`),width:oe,cell:({at:e,job:o})=>t(C,{at:e,job:o})},{title:n(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>_(e)},{title:n(`Event
事件`),width:130,cell:({state:e})=>t(R,{state:e})},{title:n(`Subject
对象`),share:16,cell:({subject:e,job:o})=>o?t(xe,{id:o}):e?t(ot,{names:[e]}):t(we,{})},{title:n(`Details
详情`),cell:({subject:e,job:o,detail:r})=>t(I,{text:[o&&e,r].filter(Boolean).join(" · "),job:o})},{title:n(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(Z,{id:e})}],Ki="draining,maintenance,standby,faulty,down,left";function Zi(){let e=x("/v1/outages",{on:["leader"],every:1e4}),o=x("/v1/nodes?role=server&per_page=1000",{on:["node"]}),r=x(`/v1/nodes?role=worker&state=${Ki}&per_page=1000`,{on:["node"]}),s=x("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),a=[e,o,r,s],i=[...pr.value,...e.data?.items.map(Gi)??[],...[o,r].flatMap(({data:m})=>m?.items.map(c=>fr(c,c.set_status))??[]),...s.data?.items.map(m=>hr(m))??[]],l=[...new Map(i.map(m=>[m.id,m])).values()].filter(({kind:m})=>!T("kind")||m===T("kind")).sort((m,c)=>c.at-m.at);return t(j,{title:n(`Events
事件`),fill:!0,children:[t(ke,{children:[t(Le,{name:"kind",label:n(`Kind
类型`),all:n(`Any kind
所有类型`),words:["leader","node","notification"]}),t("span",{class:"muted",children:n(`The cluster stores periods without a leader, each node's latest status, and undelivered notifications. Other events appear only if this tab has seen them.
集群保留无主时段、各节点最近设置的状态和未送达的通知，其余为本标签页观察到的事件。`)})]}),t(ae,{of:a.find(({error:m})=>m)??{}}),t(M,{main:!0,label:n(`Events
事件`),columns:Qi(),rows:a.every(({data:m,error:c})=>m??c)?l:void 0,keyOf:({id:m})=>m,empty:n(`There are no events.
没有事件。`)})]})}var ms=e=>/(?<!\$)\$\{/.test(e),ds=e=>/(?<!\$)\$\{expr\./.test(e),us=e=>e.split("${").join("$${"),ps=e=>e.split("$${").join("${"),Ge=(e=[],o,r)=>e.map((s,a)=>a===o?{...s,...r}:s),Qe=(e=[],o)=>e.filter((r,s)=>s!==o),Pt=(e=[],o,r)=>[...e.filter(s=>s!==o),...r?[o]:[]];function Lo(e,o=[]){let r=o.length+1;for(;o.some(({name:s})=>s===`${e}${r}`);)r++;return`${e}${r}`}function fs({tasks:e=[],notify:o=[]},r=""){let s=JSON.stringify([e,o]);return s.includes(`{tasks.${r}.`)||s.includes(`"tasks.${r}.`)}function hs(e,o,r){let s=a=>a===""&&!o?r:a;return{...e,schedules:e.schedules?.map(a=>({...a,timezone:s(a.timezone)}))}}function wn(e,o,r){let s=e.tasks?.[o]?.name,a=l=>l===s?r:l,i=e.tasks?.map(l=>({...l,depends_on:l.depends_on&&[...new Set(l.depends_on.flatMap(m=>a(m)??e.tasks?.[o]?.depends_on??[]))],shards:l.shards&&{...l.shards,items_from:a(l.shards.items_from)}}));return{...e,tasks:r===void 0?Qe(i,o):Ge(i,o,{name:r}),output_from:a(e.output_from),notify:e.notify?.filter(({task:l})=>r!==void 0||l!==s).map(l=>({...l,task:a(l.task),params_from:a(l.params_from)}))}}function gs(e,o,r){let s=o==="http";return{driver:o,command:s?void 0:e.command,args:s||o==="shell"?void 0:e.args,env:s?void 0:e.env,user:s?void 0:e.user??r,shell:void 0,http:s?{url:""}:void 0,container:o==="podman"?{image:""}:void 0}}function bs({name:e,driver:o,command:r,http:s,container:a}){return!e||!(o==="shell"||o==="exec"?r:s?.url??a?.image??!0)}function ys(e,o){let r=new Set(o?.tasks?.map(({command:a})=>a)),s=({driver:a,command:i})=>a==="shell"&&i?.includes(`
`)&&!r.has(i)?i.replace(/\n?$/,`
`):i;return{...e,tasks:e.tasks?.map(a=>({...a,command:s(a)}))}}function vn({add:e=[],mute:o=[]},r,s){return e.includes(s)||r.includes(s)&&!o.includes(s)&&!o.includes("all")}function ws(e=[],o,r,s,a){let i=e.find(c=>c.name===o)??{name:o},l={...i,add:Pt(i.add,s,!1),mute:Pt(i.mute,s,!1)};return vn(l,r,s)!==a&&l[a?"add":"mute"].push(s),(e.includes(i)?e.map(c=>c===i?l:c):[...e,l]).filter(({add:c,mute:d,after_failures:p})=>!!c?.length||!!d?.length||!!p)}function vs(e,o){let r=new Map,s="job";for(let a of e.split(`
`).slice(0,Math.max(0,o))){let i=/^ {2}(\w+) (".*" )?\{$/.exec(a)?.[1];i&&(s=`${i} ${r.get(i)??0}`,r.set(i,(r.get(i)??0)+1))}return s}z(["off","已关闭"]);var Mt=ar(0),kn=nr([]);function Y({label:e,value:o,onChange:r,error:s,hint:a=s,rows:i,wide:l,type:m="text",...c}){let d=sr(),p=s!==void 0;fe(()=>{if(p)return Mt.value++,()=>{Mt.value--}},[p]);let u={...c,id:d,value:o??"",spellcheck:!1,autocomplete:"off",autocapitalize:"off","aria-invalid":p,"aria-describedby":a&&`${d}-hint`,onInput:f=>r(f.currentTarget.value)};return t("div",{class:l??i?"field wide":"field",children:[t("label",{for:d,children:e}),i?t("textarea",{...u,class:"mono",rows:Math.min(20,Math.max(i,u.value.split(`
`).length))}):t("input",{...u,type:m}),a&&t("small",{id:`${d}-hint`,children:a})]})}function Ke({value:e,onChange:o,hint:r,...s}){let a=e??"",[i]=w(ms(a)),[l]=w(ds(a)),m=rr(kn),c=s.rows??(a.includes(`
`)?1:void 0);if(!i)return t(Y,{...s,rows:c,hint:r,value:ps(a),onChange:u=>o(us(u))});let d=l?n(`This value contains an expression. Edit it as HCL.
此值包含表达式，请以 HCL 编辑。`):n("In this value, ${…} is replaced when the task starts. Write $${ for the characters themselves.\n此值中的 ${…} 会在任务启动时被替换。如需这些字符本身，请写 $${。"),p=l?a.replace(/(?<!\$)\$\{expr\.(\d+)\}/g,(u,f)=>`\${${m[Number(f)]?.source??""}}`):a;return t(Y,{...s,rows:c,hint:d,readOnly:l,value:p,onChange:o})}function Ze({label:e,name:o,value:r,options:s,onChange:a}){return t("label",{class:"field",children:[e,t("select",{name:o,value:r,onChange:i=>a(i.currentTarget.value),children:Object.entries(r in s?s:{...s,[r]:r}).map(([i,l])=>t("option",{value:i,children:l},i))})]})}function Ee({label:e,checked:o=!1,onChange:r}){return t("label",{class:"check",children:[t("input",{type:"checkbox",checked:o,onChange:s=>r(s.currentTarget.checked)}),e]})}function Rt({label:e,children:o}){return t("div",{class:"field wide",role:"group","aria-label":e,children:[e,t("div",{class:"checks",children:o})]})}var ks=[86400,3600,60,1];function ut({label:e,name:o,value:r,placeholder:s,onChange:a}){let[{amount:i,unit:l},m]=w(()=>{let p=no(r??"")/1e3,u=p?ks.find(f=>p%f===0)??1:60;return{amount:p?String(p/u):"",unit:u}}),c=(p,u)=>{m({amount:p,unit:u}),a(Number(p)?`${(Number(p)*u).toFixed(3)}s`:void 0)},d=[n(`days
天`),n(`hours
小时`),n(`minutes
分钟`),n(`seconds
秒`)];return t("div",{class:"field",children:[e,t("div",{class:"amount",children:[t("input",{type:"number",name:o,min:0,step:"any","aria-label":e,placeholder:s,value:i,onInput:p=>c(p.currentTarget.value,l)}),t("select",{name:`${o}-unit`,"aria-label":n(`Unit of: {field}
{field}的单位`,{field:e}),value:l,onChange:p=>c(i,Number(p.currentTarget.value)),children:ks.map((p,u)=>t("option",{value:p,children:d[u]},p))})]})]})}function xn({of:e}){return t(b,{children:[...new Set(e.map(({summary:o,detail:r})=>r||o))].map(o=>t(k,{tone:"bad",children:t("span",{lang:"en",children:o})},o))})}function Fe({title:e,problems:o=[],onRemove:r,children:s}){return t("div",{class:"item",role:"group","aria-label":e,children:[s,t(xn,{of:o}),r&&t("button",{type:"button",class:"link remove","aria-label":`${n(`Remove
移除`)} ${e}`,onClick:r,children:n(`Remove
移除`)})]})}function xs({spec:e,change:o,problemsOf:r}){let s=x(N("/v1/receivers",{namespace:e.namespace,per_page:1e3}),{on:["audit"]}),a={failure:n(`A run fails
运行失败`),recovered:n(`The job recovers
作业恢复`),missed:n(`A run is missed
错过运行`),late:n(`A run is late
运行延迟`),success:n(`A run succeeds
运行成功`)},i=({items:l})=>{let m=l.filter(c=>!c.spec.every);return m.length===0?t(V,{children:n(`This namespace has no receivers.
此命名空间没有接收方。`)}):m.map(({spec:{name:c,kind:d,on:p=[]}})=>{let u=e.receivers?.findIndex(f=>f.name===c)??-1;return t(Fe,{title:c,problems:r(`receiver ${u}`),children:t(Rt,{label:n(`Notify {name} ({kind}) when:
在以下情况通知 {name}（{kind}）：`,{name:c,kind:d}),children:Object.entries(a).map(([f,g])=>t(Ee,{label:g,checked:vn(e.receivers?.[u]??{},p,f),onChange:y=>o({receivers:ws(e.receivers,c,p,f,y)})},f))})},c)})};return t(A,{title:n(`Alerts
告警`),actions:t($,{action:vo(e.namespace)}),children:t(B,{of:s,children:i})})}function Xi(e=""){if(/^\w+$/.test(e))return n(`Scripts read it as {variable}.
脚本中通过 {variable} 读取。`,{variable:`$ROTA_PARAM_${e.toUpperCase()}`})}function Ts({spec:{params:e=[]},change:o,problemsOf:r}){let s=()=>o({params:[...e,{name:Lo("param",e),default:""}]}),a={"":n(`Text
文本`),number:n(`Number
数字`),bool:n(`True or false
布尔值`)};return t(A,{title:n(`Parameters
参数`),actions:t("button",{onClick:s,children:n(`Add a parameter
添加参数`)}),children:[e.length===0&&t(V,{children:n(`A parameter is a value that you can set when you start the job.
参数是启动作业时可以设置的值。`)}),e.map((i,l)=>{let m=c=>o({params:Ge(e,l,c)});return t(Fe,{title:`${n(`Parameter
参数`)} ${l+1}`,problems:r(`param ${l}`),onRemove:()=>o({params:Qe(e,l)},!0),children:[t(Y,{label:n(`Parameter name
参数名称`),name:"param",value:i.name,hint:Xi(i.name),onChange:c=>m({name:c})}),t(Ze,{label:n(`Type
类型`),name:"type",value:i.type==="string"?"":i.type??"",options:a,onChange:c=>m({type:c})}),!i.required&&t(Y,{label:n(`Default value
默认值`),name:"default",value:i.default,onChange:c=>m({default:c})}),t(Y,{label:n(`Description
描述`),name:"param-description",wide:!0,value:i.description,onChange:c=>m({description:c})}),t(Ee,{label:n(`Required
必填`),checked:i.required,onChange:c=>m({required:c,default:c?void 0:""})})]},l)})]})}var Yi=100;function Cs(e){let o=JSON.stringify(e),[r,s]=w({of:"",text:""});te(()=>{let c=!1,d=()=>{pn(JSON.parse(o)).then(u=>c||s({of:o,text:u}),u=>{c||(s(f=>({...f,of:o,error:U(u)})),so(U(u))&&(p=setTimeout(d,yt)))})},p=setTimeout(d,Yi);return()=>{c=!0,clearTimeout(p)}},[o]);let{plan:a,error:i,request:l,answered:m}=To({name:dn,text:r.text,variables:""},"");return r.error?{text:r.text,error:r.error,current:r.of===o}:{text:r.text,plan:a,error:i,current:r.of===o&&m===l}}function Ss({spec:{namespace:e=""},reviewed:{text:o,plan:r,error:s,current:a},base:i,blocked:l,onSaved:m,onDiscard:c}){let[d,p]=w({}),u=r?.jobs[0],f=i===0&&u!==void 0&&u.action!=="create",g=l||(f?n(`A job with this name already exists. Choose another name.
已存在同名作业，请换一个名称。`):""),y=async()=>{!r||!u||(p({busy:!0}),await Po(r,[{job:u.job,version:i}]),eo(),m())},h=t(ro,{class:"primary save",off:!a||!r||!It(r)||g!==""||d.busy,denied:Ae({to:"apply",namespace:e}),onClick:()=>{y().catch(v=>p({error:U(v).message}))},children:n(`Save
保存`)});return t("div",{class:"stack review",children:[t(A,{title:n(`Planned changes
保存后的效果`),actions:h,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":n(`Planned changes
保存后的效果`),"aria-busy":!a,children:[d.error&&t(k,{tone:"bad",children:d.error}),g&&t(V,{children:g}),!g&&s&&(s.diagnostics.length>0?t(xn,{of:s.diagnostics}):t(k,{tone:"bad",children:s.message})),!g&&r&&t(_o,{plan:r})]})}),t(A,{title:n(`Job file
作业文件`),actions:c&&t("button",{onClick:c,children:n(`Discard changes
放弃修改`)}),children:t("pre",{tabIndex:0,role:"group","aria-label":n(`Job file
作业文件`),children:o})})]})}var No=["MON","TUE","WED","THU","FRI","SAT","SUN"],el=/^([0-5]?\d) ([01]?\d|2[0-3]) (\*|[12]?\d|3[01]) \* (\*|(?:(?:MON|TUE|WED|THU|FRI|SAT|SUN),?)+)$/;function _s({cron:e="",every:o,at:r}){let[s,a="0",i="9",l="*",m="*"]=el.exec(e)??[],c={time:`${i.padStart(2,"0")}:${a.padStart(2,"0")}`,days:m==="*"?No.slice(0,5):m.split(","),day:l==="*"?"1":l};return o||r?{...c,repeat:o?"interval":"at"}:!s||l!=="*"&&m!=="*"?{...c,repeat:"cron"}:{...c,repeat:m!=="*"?"weekly":l!=="*"?"monthly":"daily"}}function Ps(e,{time:o,days:r,day:s}){let[a=0,i=0]=o.split(":").map(Number),l=e==="monthly"?s:"*",m=e==="weekly"?No.filter(c=>r.includes(c)).join():"*";return o&&l&&m?`${i} ${a} ${l} * ${m}`:""}var tl=["UTC",...Intl.supportedValuesOf("timeZone")],Tn=()=>({cron:"0 9 * * *",timezone:""}),Cn=Intl.DateTimeFormat().resolvedOptions().timeZone;function As({timezone:e,namespace:o=""}){let{data:r,error:s}=x(N("/v1/defaults",{per_page:1e3})),a=r?.items.find(i=>i.namespace===(o||"default"));return{zone:e??a?.timezone,unknown:r?"":s?.message??n(`Loading…
加载中…`)}}var Rs=e=>[e.only_on,e.blackout,e.jitter,e.not_before,e.not_after,e.day_match].some(Boolean);function ol({spec:e,schedule:o,zone:r}){let{cron:s}=o,a={expr:s,tz:r,n:3,lang:pe.value,job:e.name,namespace:e.namespace},{data:i}=x(s?N("/v1/cron",a):null);return t("p",{class:"wide upcoming",role:"status",children:[i&&t("strong",{children:`${i.words} (${i.timezone})`}),Rs(o)&&n(`A calendar or other settings of this schedule change its times. The plan lists them.
此计划的日历或其他设置会改变触发时间，实际时间见变更预览。`),!Rs(o)&&i?.times.map(({time:l})=>t("span",{class:"ticking",children:Lr(Date.parse(l),br(i.timezone))},l))]})}function nl({schedule:e,zone:o,change:r}){let[{repeat:s,...a},i]=w(()=>_s(e)),l=(c,d=s)=>{i({...a,...c,repeat:d});let p=d==="cron"?e.cron??"":Ps(d,{...a,...c}),u={at:void 0,every:void 0,from:void 0,cron:void 0};r(d==="interval"?{...u,every:"1h",day_match:void 0}:{...u,cron:p})},m={daily:n(`Every day
每天`),weekly:n(`Every week
每周`),monthly:n(`Every month
每月`),interval:n(`At an interval
按固定间隔`),cron:n(`Cron expression
Cron 表达式`),...s==="at"&&{at:n(`At fixed times
在指定时间`)}};return t(b,{children:[t(Ze,{label:n(`Repeat
重复`),name:"repeat",value:s,options:m,onChange:c=>l({},c)}),s==="monthly"&&t(Y,{label:n(`Day of the month
每月几号`),name:"day",type:"number",value:a.day,onChange:c=>l({day:c})}),["daily","weekly","monthly"].includes(s)&&t(Y,{label:n(`Time of day
时间`),name:"time",type:"time",value:a.time,onChange:c=>l({time:c})}),s==="interval"&&t(ut,{label:n(`Interval
间隔`),name:"every",value:e.every,onChange:c=>r({every:c})}),s==="cron"&&t(Y,{label:n(`Expression
表达式`),name:"cron",placeholder:"*/15 9-17 * * MON-FRI",value:e.cron,onChange:c=>r({cron:c})}),t(Y,{label:n(`Time zone
时区`),name:"timezone",list:"zones",placeholder:o,value:e.timezone,onChange:c=>r({timezone:c})}),s==="weekly"&&t(Rt,{label:n(`Days of the week
星期`),children:No.map((c,d)=>t(Ee,{label:lt(`2024-01-0${d+1}`,{weekday:"short"}),checked:a.days.includes(c),onChange:p=>l({days:Pt(a.days,c,p)})},c))})]})}function Ls({spec:e,change:o,problemsOf:r,inherited:s}){let a=({timezone:m})=>m?.length?m:s??(m===""?Cn:"UTC"),{schedules:i=[]}=e,l=t("button",{onClick:()=>o({schedules:[...i,Tn()]}),children:n(`Add a schedule
添加计划`)});return t(A,{title:n(`Schedule
计划`),actions:l,children:[i.length===0&&t(V,{children:n(`The job has no schedule.
此作业没有计划。`)}),i.map((m,c)=>t(Fe,{title:`${n(`Schedule
计划`)} ${c+1}`,problems:r(`schedule ${c}`),onRemove:()=>o({schedules:Qe(i,c)},!0),children:[t(nl,{schedule:m,zone:a(m),change:d=>o({schedules:Ge(i,c,d)})}),m.cron&&t(ol,{spec:e,schedule:m,zone:a(m)})]},c)),t("datalist",{id:"zones",children:tl.map(m=>t("option",{value:m},m))})]})}var Ns=/^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]*$/u;function rl([e,o],r){let s=/^\$\{secrets\.([^}]+)\}$/.exec(o)?.[1];return{name:e,value:s??o,secret:s!==void 0,key:r}}function $s({task:e,change:o}){let[r,s]=w(()=>Object.entries(e.env??{}).map(rl)),a=l=>{s(l);let m=l.filter(({name:c,value:d,secret:p})=>c&&(!p||Ns.test(d)));o({env:Object.fromEntries(m.map(({name:c,value:d,secret:p})=>[c,p?`\${secrets.${d}}`:d]))})},i=()=>s([...r,{name:"",value:"",secret:!1,key:(r.at(-1)?.key??0)+1}]);return t(b,{children:[r.map(({name:l,value:m,secret:c,key:d},p)=>{let u=h=>a(Ge(r,p,h)),f=c?Y:Ke,g=l?r.slice(0,p).some(h=>h.name===l):m!=="",y=c&&l!==""&&!Ns.test(m);return t("div",{class:"wide row",children:[t(Y,{label:n(`Variable
变量`),name:"env",value:l,error:g?n(`Each variable needs its own name.
变量名称不能为空或重复。`):void 0,onChange:h=>u({name:h})}),t(f,{label:c?n(`Name of the secret
机密名称`):n(`Value
值`),name:"env-value",value:m,error:y?n(`Enter the name of a secret.
请输入机密的名称。`):void 0,onChange:h=>u({value:h})}),t(Ee,{label:n(`From a secret
取自机密`),checked:c,onChange:h=>u({secret:h})}),t("button",{class:"link",onClick:()=>a(Qe(r,p)),children:n(`Remove
移除`)})]},d)}),t("p",{class:"wide",children:t("button",{class:"link",onClick:i,children:n(`Add an environment variable
添加环境变量`)})})]})}var Es=()=>gt.value?.as?.[0],Sn=e=>({name:e,driver:"shell",user:Es()}),$o=({driver:e=""})=>["","shell","exec","podman"].includes(e);function sl({task:{args:e=[]},change:o}){return t(b,{children:[e.map((r,s)=>t("div",{class:"wide row",children:[t(Ke,{label:n(`Argument {n}
命令行参数 {n}`,{n:s+1}),name:"arg",value:r,onChange:a=>o({args:e.with(s,a)})}),t("button",{class:"link",onClick:()=>o({args:Qe(e,s)},!0),children:n(`Remove
移除`)})]},s)),t("p",{class:"wide",children:t("button",{class:"link",onClick:()=>o({args:[...e,""]}),children:n(`Add an argument
添加命令行参数`)})})]})}function al({task:e,change:o}){let{http:r,container:s}=e,a={name:"command",value:e.command,onChange:i=>o({command:i})};if(r){let i=Object.fromEntries(["POST","PUT","PATCH","DELETE","GET"].map(l=>[l,l]));return t(b,{children:[t(Ze,{label:n(`Method
请求方法`),name:"method",value:r.method??"",options:{"":n(`Default
默认`),...i},onChange:l=>o({http:{...r,method:l}})}),t(Ke,{label:"URL",name:"url",wide:!0,value:r.url,onChange:l=>o({http:{...r,url:l}})}),t(Ke,{label:n(`Request body
请求体`),name:"body",rows:2,value:r.body,onChange:l=>o({http:{...r,body:l}})})]})}return e.driver==="shell"?t(Ke,{...a,label:n(`Script
脚本`),rows:3}):$o(e)?t(b,{children:[s&&t(Ke,{label:n(`Image
镜像`),name:"image",wide:!0,value:s.image,onChange:i=>o({container:{...s,image:i}})}),t(Ke,{...a,label:n(`Program
程序`),wide:!0}),t(sl,{task:e,change:o})]}):t("p",{class:"wide muted",children:n(`The settings of this type of task can only be edited as HCL.
此类任务的设置只能以 HCL 编辑。`)})}function il({task:e,change:o}){let{retry:r}=e,s=a=>o({retry:a?{...r,attempts:Math.trunc(Number(a))}:void 0});return t(b,{children:[t(ut,{label:n(`Timeout
超时`),name:"timeout",value:e.timeout,onChange:a=>o({timeout:a})}),t(Y,{label:n(`Attempts, including the first
尝试次数（含首次）`),name:"attempts",type:"number",value:r?.attempts?.toString(),onChange:s}),(r?.attempts??0)>1&&t(ut,{label:n(`Wait before the first retry
首次重试前等待`),name:"backoff",value:r?.backoff,onChange:a=>o({retry:{...r,backoff:a}})})]})}function ll({spec:e,change:o,at:r}){let[s,a]=w(e.tasks?.[r]?.name??""),i=p=>p!==""&&!e.tasks?.some((u,f)=>f!==r&&u.name===p),l=p=>{a(p),i(p)&&o(wn(e,r,p))},[m]=w(fs(e,s)),c=s===e.tasks?.[r]?.name?void 0:n(`Each task needs its own name.
任务名称不能为空或重复。`),d=m?n(`Its output is used, so it can only be renamed as HCL.
它的输出被引用，因此只能以 HCL 重命名。`):c;return t(Y,{label:n(`Task name
任务名称`),name:"task",value:s,readOnly:m,hint:d,error:c,onChange:l})}function Fs({spec:e,change:o,problemsOf:r}){let{tasks:s=[]}=e,a=()=>{let l=s.slice(-1).map(({name:m=""})=>m);o({tasks:[...s,{...Sn(Lo("task",s)),depends_on:l}]})},i={shell:n(`Shell script
Shell 脚本`),exec:n(`Program
程序`),http:n(`HTTP request
HTTP 请求`),podman:n(`Container
容器`)};return t(A,{title:n(`Tasks
任务`),actions:t("button",{onClick:a,children:n(`Add a task
添加任务`)}),children:s.map((l,m)=>{let c=(u,f)=>o({tasks:Ge(s,m,u)},f),d=s.length>1?()=>o(wn(e,m),!0):void 0,p=l.driver||"exec";return t(Fe,{title:`${n(`Task
任务`)} ${m+1}`,problems:r(`task ${m}`),onRemove:d,children:[t(ll,{spec:e,change:o,at:m}),t(Ze,{label:n(`Type
类型`),name:"driver",value:p,options:p in i?i:{},onChange:u=>c(gs(l,u,Es()))}),$o(l)&&t(Y,{label:n(`Run as user
运行用户`),name:"user",value:l.user,onChange:u=>c({user:u})}),t(kn.Provider,{value:l.exprs??[],children:[t(al,{task:l,change:c},p),$o(l)&&t($s,{task:l,change:c})]}),s.length>1&&t(Rt,{label:n(`Starts after
在这些任务之后启动`),children:s.map(({name:u=""},f)=>f!==m&&t(Ee,{label:u,checked:l.depends_on?.includes(u),onChange:g=>c({depends_on:Pt(l.depends_on,u,g)})},f))}),($o(l)||l.http)&&t(il,{task:l,change:c})]},m)})})}var cl=50,ml=({tasks:e=[]})=>e.length<=cl&&e.every(({shards:o})=>o?.range?.every(Number.isSafeInteger)??!0);function dl({spec:e,change:o,problemsOf:r,isNew:s}){let a={"":n(`Default: skip a scheduled run
默认：跳过计划的运行`),forbid:n(`Skip the new run
跳过新的运行`),queue:n(`Start the new run afterwards
等它结束后再运行`),replace:n(`Stop the earlier run
停止上次运行`),allow:n(`Run both
同时运行`)},i={rows:e.description?.includes(`
`)?1:void 0,value:e.description};return t(A,{title:n(`Job
作业`),children:t(Fe,{title:n(`Job
作业`),problems:r("job"),children:[t(Y,{label:n(`Name
名称`),name:"name",readOnly:!s,value:e.name,onChange:l=>o({name:l})}),t(Y,{label:n(`Namespace
命名空间`),name:"namespace",readOnly:!s,value:e.namespace,onChange:l=>o({namespace:l})}),t(Y,{...i,label:n(`Description
描述`),name:"description",wide:!0,onChange:l=>o({description:l})}),t(Ze,{label:n(`If a run is still active
上次运行尚未结束时`),name:"overlap",value:e.overlap??"",options:a,onChange:l=>o({overlap:l})}),t(ut,{label:n(`Timeout of a whole run
整次运行的超时`),name:"run-timeout",value:e.timeout,onChange:l=>o({timeout:l})})]})})}function ul({job:e,original:o,reload:r}){let s=`form ${e}`,[a,i]=w(()=>Kt("sessionStorage",s)),[l,m]=w(0);fe(()=>De("sessionStorage",s,a),[s,a]);let{spec:c,base:d}=a??o,{zone:p,unknown:u}=As(c),f=Cs(hs(ys(c,o.spec),p,Cn)),g=Ro(e),[y]=g,h=y!==void 0&&(y.version>d||!!y.deleted_at),v=!c.name||(c.tasks?.some(bs)??!0),L=f.current&&!v?f.error?.diagnostics??[]:[],J={spec:c,change:(Oe,re)=>{if(re&&Mt.value>0){Be(n(`Correct the marked fields.
请更正标出的字段。`));return}i((ft=o)=>({...ft,spec:{...ft.spec,...Oe}})),re&&m(l+1)},problemsOf:Oe=>L.filter(({line:re})=>re>0&&vs(f.text,re)===Oe)},Q=()=>{De("sessionStorage",s,void 0),r()},ue=()=>{De("sessionStorage",s,void 0),Be(n(`Saved.
已保存。`)),ie(_e(S(f.plan?.jobs[0]?.job??{namespace:"",name:""})))},ne=h?n(`The job was changed or deleted after you opened it, so this form cannot be saved.
打开表单后，此作业已被修改或删除，因此无法保存。`):"",Se=Mt.value>0?n(`Correct the marked fields.
请更正标出的字段。`):"";return t(b,{children:[t(Ao,{versions:g,form:!0}),h&&t(k,{tone:"bad",children:[ne," ",t("button",{class:"link",onClick:Q,children:n(`Discard my changes and reload
放弃我的更改并重新加载`)})]}),t("div",{class:"columns uneven job-form",children:[t("div",{class:"stack",children:[t(dl,{...J,isNew:d===0}),t(Ls,{...J,inherited:p}),t(Fs,{...J}),t(Ts,{...J}),t(xs,{...J})]},l),t(Ss,{spec:c,reviewed:f,base:d,blocked:ne||Se||u||(v?n(`Enter a name for the job, and the work of each task.
请填写作业名称和每个任务要执行的内容。`):""),onSaved:ue,onDiscard:a&&Q})]})]})}function pl({job:e,reload:o}){let[r,s]=w({});return te(()=>{if(!e){s({data:{base:0,spec:{namespace:oo(),schedules:[Tn()],tasks:[Sn("main")]}}});return}un(e).then(({spec:a={},version:i})=>s({data:{spec:a,base:i}}),a=>s({error:U(a)}))},[e]),t(B,{of:r,children:a=>ml(a.spec)?t(ul,{job:e,original:a,reload:o}):t(k,{tone:"info",children:n(`This job is too large for the form. Edit it as HCL.
此作业太大，无法使用表单。请以 HCL 编辑。`)})})}function fl(){let e=T("job"),[o,r]=w(0),s=t("a",{class:"button",href:N("/ui/apply",{job:e}),children:n(`Edit as HCL
以 HCL 编辑`)});return t(j,{title:e?n(`Edit {job}
编辑 {job}`,{job:X(e)}):n(`New job
新建作业`),actions:s,children:mt.value?t(pl,{job:e,reload:()=>r(o+1)},[mt.value,e,o].join()):t(he,{})})}var hl=250;function At({dryRun:e}){let o=ee(null),[r,s]=w(),[a,i]=w(!0);return te(()=>{let l=o.current?.closest("form");if(!l)return;let[m,c]=[0,0],d=async()=>{let u=c,f=l.checkValidity()?await e(new FormData(l)).catch(g=>t(k,{tone:"warn",children:U(g).message})):n(`Fill in the required fields to see a preview.
填写必填项后显示预览。`);u===c&&(s(f),i(!1))},p=()=>{c++,i(!0),clearTimeout(m),m=setTimeout(()=>{d()},hl)};return d(),l.addEventListener("input",p),()=>{clearTimeout(m),l.removeEventListener("input",p)}},[e]),t("div",{class:"preview",ref:o,"aria-live":"polite","aria-busy":a,children:[t("h3",{children:n(`Preview
预览`)}),r]})}var _n=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"],Eo=10;function gl({job:e}){let o=S(e),r=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return t("p",{children:[X(o),": ",t(C,{at:e.first,job:o})," – ",t(C,{at:e.last,job:o})," ",r>0&&n(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:r})," ",po(e.note??"",o)]})}function Pn(e){let o=s=>e.reduce((a,i)=>a+i[s],0),r=e.flatMap(s=>s.jobs);return t(b,{children:[t("p",{children:[t("strong",{children:n(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:o("queued")})})," ",o("left_out")>0&&n(`Times left out because they may have run already: {n}.
因可能已运行而略过的时间：{n} 个。`,{n:o("left_out")})]}),r.slice(0,Eo).map((s,a)=>t(gl,{job:s},a)),r.length>Eo&&n(`and {n} more
另有 {n} 项`,{n:r.length-Eo})]})}function Rn({queued:e,jobs:o}){if(e===0)throw new se(o[0]?.note??n(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`))}var js=({zone:e})=>t(b,{children:[t("div",{class:"columns",children:[t(nn,{name:"from",label:n(`From
从`),zone:e,required:!0}),t(nn,{name:"to",label:n(`Until
至`),zone:e,hint:n(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(W,{name:"parallel",type:"number",min:1,placeholder:"1",label:n(`Concurrent runs
并发运行数`),hint:n(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),Ds=(e,o)=>({from:rn(e,"from",o),to:rn(e,"to",o),parallel:H(e,"parallel")});function Is(e){let o=S(e),r=G(o),s=e.spec?.params??[],a=(l,m)=>{let c=H(l,"times"),d={...Ds(l,r),again:c==="again",failed:c==="failed",dry_run:m};return F("POST",q(o,"/backfill",d),{params:_r(l,s)})},i=l=>a(l,!1).then(Rn);return{verb:n(`Backfill
回填`),icon:"play",body:t(b,{children:[t("p",{children:n(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(js,{zone:r}),t(ge,{name:"times",label:n(`Times to run
要运行的时间`),options:[["",n(`Times that have had no run
尚未运行的时间`)],["failed",n(`Times whose latest run failed
最近一次运行失败的时间`)],["again",n(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(Sr,{params:s}),t(At,{dryRun:async l=>Pn([await a(l,!0)])})]}),targets:e.schedules.length>0?[{name:X(o),requires:io(o),perform:i}]:[]}}var Js=e=>({verb:n(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:n(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),targets:[{name:X(e),requires:io(e),perform:()=>F("DELETE",q(e,"/backfill"))}]});function Fo(e,o,r){let s=e.namespace==="*",a=(i,l)=>{let m=et(i,"namespace")??e.namespace,c={...e,...Ds(i,r),namespace:m,reason:H(i,"reason"),dry_run:l};return F("POST",N("/v1/heal",c))};return{verb:n(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(b,{children:[t("p",{children:n(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),s&&t(W,{name:"namespace",label:n(`Namespace
命名空间`),defaultValue:to("*"),hint:n(`* means all namespaces.
* 表示所有命名空间。`)}),t(js,{zone:r}),t(ge,{name:"reason",label:n(`Reason
原因`),options:[["",n(`Any reason except calendar, shadow and restored
除日历排除、影子模式和从备份恢复外的所有原因`)],..._n.map(i=>[i,_(i)])]}),t(At,{dryRun:async i=>Pn([await a(i,!0)])})]}),targets:[{name:o,requires:{to:"operate",namespace:s?void 0:e.namespace},perform:i=>a(i,!1).then(Rn)}]}}function Os({namespace:e,job:o,reason:r,scheduled_at:s,until:a},i){let l=jt(O(a??s)+1);return F("POST",N("/v1/heal",{namespace:e,job:o,reason:r,from:s,to:l,dry_run:i}))}function Oo(e){let o=e.filter(s=>s.outcome==="skipped"&&(s.healed??0)<(s.count??1)),r=o.reduce((s,a)=>s+(a.count??1)-(a.healed??0),0);return{verb:n(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(b,{children:[t("p",{children:n(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),o.length>Eo?t("p",{children:n(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:r})}):t(At,{dryRun:async()=>Pn(await Promise.all(o.map(s=>Os(s,!0))))})]}),targets:o.map(s=>({name:`${X(S(s))} ${We(O(s.scheduled_at),G(S(s)))}`,requires:io(S(s)),perform:()=>Os(s,!1).then(Rn)}))}}function Ms({id:e,job:o}){let{namespace:r,name:s}=Ie(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=le(a,{namespace:r},{on:["run","audit"],every:5e3}),l=i.rows?.some(c=>c.queued)||i.data?.next_page_token,m=o&&t(b,{children:[t($,{action:Is(o)}),o.schedules.length>0&&t($,{action:Fo({namespace:r,job:s},X(e),G(e))}),l&&t($,{action:Js(e)})]});return t(A,{title:n(`Runs for past times
为过去的时间运行`),actions:m,children:t(Pe,{label:n(`Backfills
回填`),list:i,columns:[{title:n(`Due
计划时间`),width:oe,cell:c=>t(C,{at:c.time,job:e})},{title:n(`State
状态`),width:124,cell:c=>t(R,{state:c.queued?"queued":c.result??"started"})},{title:n(`Run
运行`),width:134,cell:c=>t(Z,{id:c.run_id})},{title:n(`Trigger
触发方式`),width:100,show:"minor",cell:c=>_(c.trigger)},{title:n(`Details
详情`),cell:c=>t(I,{text:c.blocked??Te(c.by),job:e})}],keyOf:c=>c.time??"",empty:n(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}var Ws=Ga(zs(),1);var yl=/[\x00-\x08\x0a-\x1f]/g,Vs=e=>e.replace(yl,o=>String.fromCharCode(9216+o.charCodeAt(0))),wl=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function st({text:e}){return e.includes("\x1B[")?t(b,{children:Ws.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:o,fg:r,decorations:s},a)=>t("span",{"data-colour":wl(r),class:s.includes("bold")?"bold":void 0,children:Vs(o)},a))}):t(b,{children:Vs(e)})}var vl=e=>e.split($r).map((o,r)=>r%2?t(Z,{id:o},r):o),kl=/(?<=: |：)(rota .*?)(?=\. [A-Z]|。|\.?$)/s;function qs({text:e,job:o}){return/^(Last output: |最后输出：)/.test(e)?t(st,{text:e}):t(b,{children:e.split(kl).map((r,s)=>s%2?t("code",{children:r},s):vl(po(r,o)))})}function Lt({why:e,job:o}){return t("div",{class:"explanation",children:e.lines.map((r,s)=>{let{label:a="",cause:i}=e.untranslated?.find(m=>m.line===s)??{},l=i?`${a}：${fo(i)}`:r;return t("p",{children:[t(qs,{text:l,job:o}),i&&!l.includes(i.text)&&t("small",{class:"muted",lang:"en",children:t(qs,{text:i.text,job:o})})]},s)})})}var jo=(e,o)=>`${e}@${o??""}`;function xl({fire:e}){let o=S(e),r={from:e.scheduled_at,to:jt(O(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=x(q(o,"/times",r));return t(B,{of:s,children:({times:a,count:i})=>t(b,{children:[t(M,{label:n(`Due times
计划时间`),columns:[{title:n(`Due times
计划时间`),cell:l=>t(C,{at:l,job:o})}],rows:a,keyOf:String,empty:n(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:n(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function Tl({job:e,at:o}){let r={on:["fire","run"],job:e},s=x(q(e,"/why",{at:o,lang:pe.value}),r),i=x(q(e,"/fires",{from:o,to:jt(O(o)+1),per_page:10}),r).data?.items.find(l=>O(l.scheduled_at)===O(o));return t(b,{children:[t(de,{rows:[[n(`Job
作业`),t(xe,{id:e})],[n(`Due
计划时间`),t(C,{at:o,job:e})],[n(`Until
至`),i?.until&&t(C,{at:i.until,job:e})],[n(`Run
运行`),i?.run_id&&t(Z,{id:i.run_id})],[n(`Healed by
补跑`),i?.healed_by&&t(Z,{id:i.healed_by})]]}),t(B,{of:s,children:l=>t(Lt,{why:l,job:e})}),i?.until&&t(xl,{fire:i}),t("div",{class:"actions",children:i&&t($,{primary:!0,action:Oo([i])})})]})}function Do(){let[e,o]=T("open").split("@");return!e||!o||!/^\d{4}-/.test(o)||!yr(o,0)?null:t(Xe,{title:n(`A due time of {job}
{job} 的一次计划`,{job:X(e)}),wide:!0,onClose:()=>ie(E({open:null})),children:t(Tl,{job:e,at:o},T("open"))})}var Us=26,Cl=4,Sl=["25","50","200"],Io=e=>`${e.due??""} ${e.run_id??""}`,Nn=(e,o,r)=>o.run_id&&o.cells?ht(o.run_id,{task:r}):E({open:jo(e,o.due)});function Nt({started_at:e,ended_at:o,state:r}){return e&&(o??r==="running")?(O(o)||Re())-O(e):0}function _l(e){let o=e.flatMap(r=>r.state==="succeeded"?Nt(r):[]).sort((r,s)=>r-s);return o[o.length>>1]??0}function Ln(e,o){let{due:r,state:s,reason:a,cause:i,count:l}=o;return[...[We(O(r),G(e)),_(s||"undecided"),a&&_(a),l>1&&`×${l}`],Nt(o)>0&&ye(Nt(o)),i&&Er(i,e)].filter(Boolean).join(" · ")}function Hs({state:e,to:o,label:r,stop:s}){let{tone:a,icon:i}=Ve(e);return t("a",{class:`cell ${a}`,href:o,title:r,"aria-label":r,tabIndex:s?0:-1,"data-state":e,children:t(me,{name:i})})}function Pl({id:e,grid:{tasks:o,columns:r}}){let s=r.toReversed(),a=ee(null);fe(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=ho(a,o.length,Us),m=Math.max(1,...s.map(Nt)),c=G(e),d=h=>h>0&&t("tr",{"aria-hidden":!0,style:{height:`${h*Us}px`}}),u=(O(s.at(-1)?.due)-O(s[0]?.due))/s.length,[f,g]=u>5*36e5?[5,10]:u>15e3?[11,16]:[11,19],y=(h,v,L)=>{let J=h.state==="skipped",Q=J?sn(h.state,h.reason):h.cells?.[v],ue=`${L}: ${J?Ln(e,h):`${We(O(h.due),c)} · ${_(Q??"")}`}`;return t("td",{children:Q&&t(Hs,{state:Q,to:Nn(e,h,L),label:ue})},Io(h))};return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":n(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:m>1?ye(m):n(`Duration
耗时`)}),s.map(h=>t("td",{title:Ln(e,h),children:t("span",{class:Ve(h.state).tone,style:{height:`${Nt(h)/m*100}%`}})},Io(h)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:n(`Due
计划时间`)}),s.map((h,v)=>t("td",{children:v%Cl===0&&t("span",{children:Me(O(h.due),c).slice(f,g)})},v))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:n(`Outcome
结果`)}),s.map((h,v)=>t("th",{scope:"col",children:t(Hs,{state:sn(h.state,h.reason),to:Nn(e,h),label:Ln(e,h),stop:v===s.length-1})},Io(h)))]})]}),t("tbody",{children:[d(i),o.slice(i,l).map((h,v)=>t("tr",{children:[t("th",{scope:"row",title:h,children:h}),s.map(L=>y(L,i+v,h))]},h)),d(o.length-l)]})]})})}var Gs={factor:1.5,by:1e3};function Rl(e,o){let r=s=>{let a=Nt(s);return a?t("span",{class:"spaced",children:[t(Ne,{from:s.started_at,to:s.ended_at}),o>0&&a>o*Gs.factor&&a>o+Gs.by&&t("small",{class:"warn-text",children:n(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/o*10)/10})})]}):t(we,{})};return[{title:n(`Due
计划时间`),width:oe,cell:s=>t("a",{href:Nn(e,s),children:t(C,{at:s.due,job:e})})},{title:n(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(lo,{state:s.state,reason:s.reason}),s.count>1&&`×${D(s.count)}`]})},{title:n(`Duration
耗时`),width:170,cell:r},{title:n(`Cause
原因`),cell:s=>t(kt,{of:s.state==="failed"||s.state==="cancelled"?{failure:s.cause}:s,job:e})}]}function Qs({id:e}){let o=Math.min(ve("runs")||50,1e3),r={on:["run","fire","job"],job:e},s=x(q(e,"/grid",{runs:o}),r),a=x(q(e,"/why",{lang:pe.value}),{...r,every:5e3}).data,i=_l(s.data?.columns??[]),l=t(b,{children:[i>0&&t("span",{class:"muted",children:n(`Usually takes {duration}
通常耗时 {duration}`,{duration:ye(i)})}),t($e,{label:n(`Due times
计划时间`),value:String(o),options:Sl.map(m=>[m,m]),onChange:m=>ie(E({runs:m}))})]});return t(b,{children:[t(A,{title:n(`Recent due times
最近的计划时间`),actions:l,children:t(B,{of:s,children:m=>m.columns.length===0?t(V,{children:n(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(Pl,{id:e,grid:m})})}),!!s.data?.columns.length&&t(M,{label:n(`Due times
计划时间`),columns:Rl(e,i),rows:s.data.columns,keyOf:Io,empty:""}),a&&t(A,{title:n(`Current status
当前情况`),children:t(Lt,{why:a,job:e})}),t(Do,{})]})}var Bt={width:176,height:44},Jo={x:56,y:14},Mo=16,Al=2e4;function $n(e){let o=new Map(e.map(({name:r},s)=>[r,s]));return e.map(({depends_on:r=[]})=>[...new Set(r)].flatMap(s=>o.get(s)??[]))}function En(e){let o=e.map(()=>0),r=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(m=>s[m]?.push(l)));let a=r.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])o[l]=Math.max(o[l]??0,(o[i]??0)+1),(r[l]=(r[l]??0)-1)===0&&a.push(l);return o}function Ll(e){for(let r of e)r.y=r.sources.reduce((s,a)=>s+a.y,0)/(r.sources.length||1);e.sort((r,s)=>r.y-s.y);let o=[];e.forEach((r,s)=>{let a={first:s,count:1,top:r.y-r.height/2,height:r.height};for(let i;(i=o.at(-1))&&i.top+i.height>a.top;o.pop()){let l=i.count+a.count,m=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:m,height:i.height+a.height}}o.push(a)});for(let r of o){let s=r.top;for(let a of e.slice(r.first,r.first+r.count))a.y=s+a.height/2,s+=a.height}}function Fn(e,o=[]){let r=$n(e),s=En(r),a=[],i=[];s.forEach((y,h)=>i[y]=Math.max(i[y]??Bt.width,o[h]??0));let l=[Mo];for(let y of i)l.push((l.at(-1)??0)+y+Jo.x);let m=(y,h,v)=>{let L={x:l[y]??0,y:0,width:i[y]??0,height:h,sources:v};return(a[y]??=[]).push(L),L},c=s.map(y=>m(y,Bt.height+Jo.y,[])),d=0,p=r.flatMap((y,h)=>y.map(v=>{let[L=0,J=0]=[s[v],s[h]],Q=[],ue=c.slice(v,v+1);if(d+J-L<=Al)for(let ne=L+1;ne<J;ne++,d++)Q.push(...ue=[m(ne,Jo.y,ue)]);return c[h]?.sources.push(...ue),{from:v,to:h,through:Q}}));a.forEach(Ll);let u=a.flat(),f=u.reduce((y,h)=>Math.min(y,h.y-h.height/2),0)-Mo;for(let y of u)y.y-=f;let g=u.reduce((y,h)=>Math.max(y,h.y+h.height/2),0)+Mo;return{places:c,edges:p,width:(l.at(-1)??0)-Jo.x+Mo,height:g}}var Zs=300,Ks=100,On=e=>e.replace(/\d+/g,"*");function Xs(e){let o=$n(e),r=En(o),s=Math.ceil((r.reduce((m,c)=>Math.max(m,c),0)+1)/Ks),a=e.map(({name:m},c)=>`${r[c]??0} ${On(m)}`),i=new Set(a).size<=Ks?a:r.map(m=>String(Math.floor(m/s))),l=new Map;return i.forEach((m,c)=>{let d=l.get(m)??{members:[],stems:new Set,before:new Set};l.set(m,d),d.members.push(c),d.stems.add(On(e[c]?.name??""));for(let p of o[c]??[])i[p]!==m&&d.before.add(i[p]??"")}),[...l].map(([m,{members:c,stems:d,before:p}])=>{let u=e[c[0]??0]?.name??"",f=c.length===1?u:d.size===1?On(u):`${u}, …`;return{name:m,label:f,members:c,depends_on:[...p]}})}var Dn=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped"];function Nl(e){let o=Dn.find(r=>e.some(s=>s.state===r));return o?{state:o,detail:`${D(e.filter(r=>r.state===o).length)} / ${D(e.length)}`}:{detail:n(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var $l=48;function El(e){let o=document.createElement("canvas").getContext("2d");if(!o)return[];let{fontSize:r,fontFamily:s}=getComputedStyle(document.body);return o.font=`600 ${r} ${s}`,e.map(a=>Math.ceil(o.measureText(a).width)+$l)}function Fl(e,o,r){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...o,r]){let m=(s+l.x)/2;i+=`C${m} ${a} ${m} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===r?"m-6 -4l6 4l-6 4":`H${s}`}return i}var $t=400,jn=600;function Ol({layout:e,boxAt:o}){let r=ee(null),s=Dr(r),[a,i]=w(0),[l,m]=w(0);fe(()=>{let g=r.current;g?.scrollTo(0,(e.places[0]?.y??0)-g.clientHeight/2)},[e]);let c={x:a-$t,y:l-$t,width:s.width+3*$t,height:s.height+3*$t},d=(g,y)=>y.x+y.width>=c.x&&g.x<=c.x+c.width&&Math.max(g.y,y.y)>=c.y&&Math.min(g.y,y.y)<=c.y+c.height,[p,u]=[[],[]];for(let{from:g,to:y,through:h}of e.edges){let[v,L]=[e.places[g],e.places[y]];if(!v||!L||!d(v,L))continue;let J=d(v,v)&&d(L,L)?p:u;J.length<jn&&(J===p||J.length<jn/10||e.edges.length<jn)&&J.push(Fl(v,h,L))}let f=({currentTarget:g})=>{i(g.scrollLeft-g.scrollLeft%$t),m(g.scrollTop-g.scrollTop%$t)};return t("div",{class:"graph",ref:r,tabIndex:0,role:"group","aria-label":n(`Graph
依赖图`),onScroll:f,children:t("div",{style:{width:`${e.width}px`,height:`${e.height}px`},children:[t("svg",{"aria-hidden":!0,width:c.width,height:c.height,viewBox:`${c.x} ${c.y} ${c.width} ${c.height}`,style:{left:`${c.x}px`,top:`${c.y}px`},children:t("path",{d:[...p,...u].join("")})}),e.places.map((g,y)=>{if(!d(g,g))return null;let{name:h,state:v,detail:L,note:J,to:Q,group:ue}=o(y),{tone:ne,icon:Se}=Ve(v??""),Oe={left:`${g.x}px`,top:`${g.y-Bt.height/2}px`,width:`${g.width}px`,height:`${Bt.height}px`};return t("a",{href:Q,class:`vertex ${ne} ${ue?"group":""}`,style:Oe,title:J?`${h}: ${J}`:h,"data-state":v,children:[t(me,{name:Se}),t("strong",{children:h}),t("small",{children:[v&&_(v),L].filter(Boolean).join(" · ")})]},y)})]})})}function Ys({tasks:e,linkOf:o}){return t(M,{label:n(`Tasks
任务`),tall:!0,columns:[{title:n(`Task
任务`),cell:r=>t("a",{href:o(r),children:r.name})},{title:n(`State
状态`),width:160,cell:({state:r})=>r&&t(R,{state:r})},{title:n(`Depends on
依赖`),cell:({depends_on:r=[]})=>r.slice(0,20).join(", ")+(r.length>20?", …":"")}],rows:e,keyOf:({name:r})=>r,empty:""})}function Bo({tasks:e,shape:o,linkOf:r}){let s=e.length>Zs,a=T("graph")==="table"?"table":s&&T("graph")!=="all"?"groups":"all",{groups:i,layout:l}=at(()=>{let u=a==="groups"?Xs(e):void 0;return a==="table"?{groups:u,layout:Fn([])}:{groups:u,layout:Fn(u??e,El(u?.map(({label:f})=>f)??e.map(({name:f})=>f)))}},[o,a]),m=u=>u.members.flatMap(f=>e[f]??[]),c=u=>{let f=i?.[u];if(f&&f.members.length>1)return{name:f.label,...Nl(m(f)),to:E({group:f.name}),group:!0};let g=e[f?.members[0]??u]??{name:""};return{...g,to:r(g),group:!1}},d=i?.find(({name:u})=>u===T("group")),p=[...s?[["groups",n(`Groups
分组`)]]:[],["all",n(`All tasks
全部任务`)],["table",n(`Table
表格`)]];return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t("span",{class:"muted",children:n(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}),t($e,{label:n(`Graph
依赖图`),value:a,options:p,onChange:u=>ie(E({graph:u,group:null}))})]}),a==="table"?t(Ys,{tasks:e,linkOf:r}):t(Ol,{layout:l,boxAt:c}),d&&t(Ys,{tasks:m(d).sort((u,f)=>Dn.indexOf(u.state??"")-Dn.indexOf(f.state??"")),linkOf:r},d.name)]})}function jl({items:e,state:o,running:r,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:o==="running"?s:void 0;if(!(r>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function In(e){let{name:o,depends_on:r,state:s,reason:a,shards:i,done:l,started_at:m,ended_at:c}=e,d=jl(e),p=e.items?.find(f=>f.wait)?.waiting_cause;if(d)return{name:o,depends_on:r,state:"waiting",detail:_(d),note:p&&fo(p)};if(s==="skipped")return{name:o,depends_on:r,state:s,detail:a,note:a};let u=m&&c?ye(O(c)-O(m)):void 0;return{name:o,depends_on:r,state:s,detail:i>1?`${D(l)} / ${D(i)}`:u}}function ea({id:e,job:o}){let{namespace:r,name:s}=Ie(e),a=N("/v1/runs",{namespace:r,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=x(o?a:null,{on:["run"],job:e}).data?.items??[],l=T("run")||i[0]?.id,m=x(l?be(l,"",{brief:!0}):null,y=>({on:["run"],run:l,every:y?.state==="running"?700:void 0})),c=m.data,d=c?.tasks?.map(In),p=new Map(d?.map(y=>[y.name,y])),u=T("run")&&c?c.version:o?.version,f=u===c?.version?d:o?.spec?.tasks.map(({name:y,depends_on:h,driver:v})=>({...p.get(y)??{name:y,detail:v},depends_on:h}));if(!f)return t(V,{children:n(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let g=i.length>0&&t(b,{children:[c&&c.version!==o?.version&&t("span",{class:"muted",children:n(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(c.version)})}),t(Z,{id:c?.id}),t("select",{"aria-label":n(`Run
运行`),value:T("run"),onChange:y=>ie(E({run:y.currentTarget.value})),children:[t("option",{value:"",children:n(`Latest run
最近一次运行`)}),i.map(y=>t("option",{value:y.id,children:[We(O(y.scheduled_at??y.created_at),G(e))," · ",_(y.state)]},y.id))]})]});return t(A,{title:n(`Tasks
任务`),actions:g,children:[t(ae,{of:m}),t(Bo,{tasks:f,shape:`${u??0} ${f.length}`,linkOf:y=>c&&p.has(y.name)?ht(c.id,{task:y.name}):_e(e,"source")})]})}function Dl({id:e,block:o}){let r={expr:o.cron,tz:o.timezone},[s,a]=e.split("/"),i=N("/v1/cron",{...r,namespace:s,job:a,n:1,lang:pe.value}),l=x(o.cron?i:null).data?.words,m=p=>p&&t(C,{at:p,job:e}),c=o.blackout?.map(({cron:p,duration:u,from:f,to:g},y)=>t("div",{children:p?n(`{cron} for {duration}
{cron}，持续{duration}`,{cron:p,duration:qe(u)}):[m(f)," – ",m(g)]},y)),d=o.cron&&t(b,{children:[l," ",t("a",{class:"mono",href:N("/ui/cron",r),children:o.cron})]});return t(de,{rows:[[n(`Cron
Cron`),d],[n(`Every
间隔`),qe(o.every)],[n(`First time
首次时间`),o.from],[n(`Only on
仅限日期`),o.only_on&&[o.only_on,o.otherwise&&`otherwise = ${o.otherwise}`].filter(Boolean).join(", ")],[n(`Specific times
单次时间`),o.at?.length],[n(`Time zone
时区`),o.timezone??"UTC"],[n(`Jitter
随机延迟`),qe(o.jitter)],[n(`Overlap
重叠策略`),o.overlap&&_(o.overlap)],[n(`Start deadline
启动期限`),qe(o.start_deadline)],[n(`From
从`),m(o.not_before)],[n(`Until
至`),m(o.not_after)],[n(`Blackouts
禁止时段`),c]]})}function Il({id:e,shift:o}){let{kind:r,from:s,to:a,affected:i,times:l,timezone:m}=o,c={from:s,to:a,zone:tn(m),date:lt(Me(Date.parse(o.at),m).slice(0,10),{month:"long",day:"numeric"})},d=r==="gap"?l.length>0?n(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):n(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):n(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`);return t("li",{"data-shift":r,children:[t(R,{state:i?"late":"none",children:_(r)}),t("div",{children:[r==="gap"?n(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,c):n(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,c)," ",i?d:n(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(p=>t(C,{at:p,job:e},p))})]})]})}function oa(e){let o=a=>e.reduce((i,l)=>i+(l[a]??0),0),[r,s]=[o("excluded"),o("blackout")-o("excluded")];return[n(`due {n} time|due {n} times
计划 {n} 次`,{n:o("count")}),s>0?n(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",r>0?n(`{n} excluded by the calendar
{n} 次被日历排除`,{n:r}):""].filter(Boolean)}var na=e=>[lt(e.date,{dateStyle:"full"}),...oa([e])].join(" · "),ta={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function Jl({calendar:{days:e,changes:o},chosen:r,today:s}){let a=Math.max(...e.map(d=>d.count)),i=Array.from({length:12},(d,p)=>e.filter(({date:u})=>Number(u.slice(5,7))===p+1)),l=Array.from({length:7},(d,p)=>lt(`2024-01-0${p+1}`,{weekday:"narrow"})),m=d=>{let p=r&&d.key in ta?e[e.indexOf(r)+(ta[d.key]??0)]:void 0;p&&(d.preventDefault(),Je({day:p.date}),d.currentTarget.querySelector(`[value="${p.date}"]`)?.focus())},c=(d,p)=>{let u=o.find(({date:y})=>y===d.date),f=[d.count-d.blackout>a/2?"due most":d.count>d.blackout&&"due",d.blackout>0&&"hatched",u&&"shift"],g=na(d)+(u?` · ${_(u.kind)}`:"");return t("button",{value:d.date,class:f.filter(Boolean).join(" "),style:p===0?{gridColumnStart:new Date(d.date).getUTCDay()||7}:void 0,title:g,"aria-label":g,"aria-pressed":d===r,"aria-current":d.date===s?"date":void 0,tabIndex:d===r?0:-1,onClick:()=>Je({day:d.date}),children:p+1},d.date)};return t("div",{class:"year",onKeyDown:m,children:i.map((d,p)=>t("div",{class:"month",children:[t("h3",{children:d[0]&&lt(d[0].date,{month:"long"})}),l.map((u,f)=>t("small",{"aria-hidden":!0,children:u},f)),d.map(c)]},p))})}function Ml({id:e,day:o}){let r=o.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:na(o)}),t("span",{class:"spaced",children:[r.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(C,{at:s,job:e})," ",a&&_(i?"calendar":"blackout")]},s)),o.count>r.length&&n(`and {n} more
另有 {n} 项`,{n:o.count-r.length})]})]})}function Bl({id:e}){let o=Me(Yt.value,G(e)).slice(0,10),r=ve("year")||Number(o.slice(0,4)),s=wr.value==="job"?null:G(),a=x(q(e,"/calendar",{year:r,tz:s}),{on:["job"],job:e,every:36e5}),i=(d,p)=>t("a",{class:"button icon-button",href:E({year:r+d,day:null}),"aria-label":p,title:p,children:t(me,{name:d<0?"left":"right"})}),l=a.data?.days??[],m=l.find(({date:d})=>d===T("day"))??l.find(({date:d})=>d===o)??l[0],c=t(b,{children:[t("span",{class:"muted",children:[oa(l).join(" · ")," · ",n(`dates in {zone}
按 {zone} 日期`,{zone:tn(a.data?.timezone??"")})]}),i(-1,n(`Previous year
上一年`)),i(1,n(`Next year
下一年`))]});return t(A,{title:r,actions:c,children:t(B,{of:a,children:d=>t(b,{children:[m&&t(Ml,{id:e,day:m}),t(Jl,{calendar:d,chosen:m,today:o}),t("ul",{class:"legend card-foot","aria-label":n(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",_("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(p=>p.excluded)?n(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):_("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",n(`clock change
时钟调整`)]}),t("li",{children:n(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:d.changes.map(p=>t(Il,{id:e,shift:p},`${p.at} ${p.timezone}`))}),d.notes?.map(p=>t(k,{tone:"info",children:p},p))]})})})}function ra({id:e,job:o}){let r=o?.spec?.schedules??[];return o?r.length===0?t(V,{children:n(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(b,{children:[r.map((s,a)=>t("div",{class:"card padded",children:t(Dl,{id:e,block:s})},a)),t(Bl,{id:e})]}):t(V,{children:n(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}function sa({id:e}){let o=T("form")==="json"?"json":"hcl",r=x(q(e,"/source",{version:ve("version")||null,form:o}),{on:["job"],job:e}),s=r.data,a=[["hcl",n(`Original source
应用时的原文`)],["json",n(`Effective settings
实际生效`)]];return t(A,{title:s?[n(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):n(`Source
源码`),actions:t($e,{label:n(`Source
源码`),value:o,options:a,onChange:i=>ie(E({form:i}))}),class:"source",children:t(B,{of:r,children:({text:i,verified:l})=>t(b,{children:[!l&&t(k,{tone:"info",children:n(`This source uses variables, so it cannot be compared with the job's effective settings.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(ko,{label:n(`Source
源码`),text:i})]})})})}function aa(e){let o=[],[r,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),m=i.slice(1).replace(/\r$/,"");if(l)a>=0&&o.push({changed:!1}),[r,s,a]=[Number(l[1]),Number(l[2]),o.length];else{if(a<0)continue;i.startsWith("-")?o.push({left:{line:r++,text:m},changed:!0}):i.startsWith("+")?(o[a++]??={changed:!0}).right={line:s++,text:m}:i.startsWith(" ")&&(a=o.push({left:{line:r++,text:m},right:{line:s++,text:m},changed:!1}))}}return o}var Jn=2e3;function ia({side:e,change:o}){return t(b,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?o:"absent",children:e?.text})]})}function zl({diff:e}){let o=aa(e.unified);if(o.length+e.changes.length===0)return t(V,{children:n(`These versions are identical.
两个版本相同。`)});let r=({version:s})=>t(b,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:n(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(b,{children:[t("table",{class:"diff","aria-label":n(`Source
源码`),children:[t("thead",{children:t("tr",{children:[r(e.from),r(e.to)]})}),t("tbody",{children:o.slice(0,Jn).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t(ia,{side:s,change:i?"removed":""}),t(ia,{side:a,change:i?"added":""})]},l))})]}),o.length>Jn&&t(V,{children:n(`and {n} more
另有 {n} 项`,{n:o.length-Jn})}),!e.verified&&t(k,{tone:"info",children:n(`The source of a version uses variables, so it cannot be compared with the job's effective settings. The attributes below are the effective settings.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(ao,{changes:e.changes})]})}function Vl({id:e,version:o,current:r}){let s=q(e,"/diff",{from:r,to:o}),a=x(s);return a.data&&a.of===s?t($,{action:Rr(e,o,a.data.changes)}):null}function Wl({id:e,versions:o,deleted:r}){let[s=0]=o,a=ve("to")||s,i=ve("from")||(o.find(d=>d<a)??a),l=x(q(e,"/diff",{from:i,to:a})),m=(d,p,u)=>t("select",{name:d,"aria-label":p,value:u,onChange:f=>ie(E({from:i,to:a,[d]:f.currentTarget.value})),children:o.map(f=>t("option",{value:f,children:n(`Version {version}
版本 {version}`,{version:String(f)})},f))}),c=t(b,{children:[m("from",n(`From
从`),i),"→",m("to",n(`To
到`),a),[...new Set([i,a])].filter(d=>r||d!==s).map(d=>t(Vl,{id:e,version:d,current:s},d))]});return t(A,{title:n(`Changes
变更`),actions:c,children:o.length===1?t(V,{children:n(`This job has only one version.
目前只有一个版本。`)}):t(B,{of:l,children:d=>t(zl,{diff:d})})})}function ql({summary:e,rollback_of:o}){return[o&&n(`rollback to version {version}
回滚到版本 {version}`,{version:String(o)}),e].filter(Boolean).join(": ")}var Ul=e=>[{title:n(`Version
版本`),width:160,cell:({version:o,deleted_at:r,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:E({to:o,from:null}),children:n(`Version {version}
版本 {version}`,{version:String(o)})}),r&&t("span",{title:Te(s),children:t(R,{state:"deleted"})})]})},{title:n(`Applied
应用时间`),width:oe,cell:o=>t(C,{at:o.created_at,job:e})},{title:n(`By
操作者`),cell:({by:o})=>o&&t(hn,{of:o})},{title:n(`What changed
变更内容`),cell:o=>t(I,{text:ql(o),job:e})},{title:n(`File
文件`),show:"minor",width:170,cell:({version:o,file:r})=>t("a",{href:_e(e,"source",{version:o}),title:r,children:r??n(`Source
源码`)})},{title:n(`Commit
提交`),show:"minor",width:160,cell:({commit:o})=>o&&t(I,{text:fn(o)})}];function la({id:e,job:o}){let r=x(q(e,"/versions"),{on:["job"],job:e});return t(B,{of:r,children:({items:s})=>t(b,{children:[t(M,{label:n(`Versions
版本`),columns:Ul(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(ve("to")||s[0]?.version),empty:""}),t(Wl,{id:e,versions:s.map(({version:a})=>a),deleted:!o})]})})}z(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Schedule","计划"],["Source","源码"],["Versions","版本"]);var ca=[{name:"history",title:"History",View:Qs},{name:"graph",title:"Graph",View:ea},{name:"schedule",title:"Schedule",View:ra},{name:"backfills",title:"Backfills",View:Ms},{name:"versions",title:"Versions",View:la},{name:"source",title:"Source",View:sa}];function Hl({id:e,job:o}){let r=i=>i&&t("span",{class:"spaced",children:i.map(l=>t(uo,{id:`${o.namespace}/${l}`},l))}),s=!o.paused&&!o.shadow&&o.next&&t(b,{children:[t(C,{at:o.next,job:e})," · ",t(wt,{at:o.next,job:e})]}),a=o.paused&&t(b,{children:[t(C,{at:o.paused_at,job:e})," ",Te(o.paused_by)]});return t(de,{rows:[[n(`Schedule
计划`),(o.schedules.length>0||!(o.after??o.triggers))&&t(jr,{job:o})],[n(`Triggers
触发器`),o.triggers?.map(Or).join(" · ")],[n(`Next
下次触发`),s],[n(`Delayed run
延迟运行`),o.next_delayed&&t("a",{href:ht(o.next_delayed.id),children:t(C,{at:o.next_delayed.not_before,job:e})})],[n(`Paused
暂停于`),a],[n(`Shadow mode
影子模式`),o.shadow&&n(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[n(`Last success
上次成功`),t(C,{at:o.stats?.last_success_at,job:e})],[n(`Version
版本`),o.version],[Ql(o.after_when),r(o.after)],[n(`Followed by
下游作业`),r(o.followed_by)],[n(`Labels
标签`),o.labels&&t(bt,{of:o.labels,to:i=>N("/ui/jobs",{label:i})})]]})}function Gl({id:e,tab:o}){let r=x(q(e),{on:["job","run","fire"],job:e}),s=x(r.error?.status===404?q(e,"/versions"):null).data,a=ca.find(({name:u})=>u===o);if(!a)return t(vr,{});let i=r.data,l=i?[i]:[],{namespace:m,name:c}=Ie(e),d=i&&t(b,{children:[t($,{primary:!0,action:Pr(l),shortcut:"r"}),t($,{action:i.paused?Tr(l):xr(l)}),t($,{action:Cr(l)}),t("a",{class:"button",href:N("/ui/edit",{job:e}),children:[t(me,{name:"edit"}),n(`Edit
编辑`)]}),t($,{action:Ar(l)})]}),p=i?t(Jr,{job:i}):s&&t(R,{state:"deleted"});return t(j,{title:`${X(e)} · ${n(a.title)}`,heading:t(vt,{id:e}),aside:p,actions:d,zone:G(e),children:[!s&&t(ae,{of:r}),s&&t(k,{tone:"warn",children:[n(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",t("a",{href:_e(e,"versions"),children:n(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t(Hl,{id:e,job:i}),i??s?t(b,{children:[t("nav",{class:"tabs","aria-label":n(`Views of the job
作业视图`),children:[ca.map(u=>t("a",{href:_e(e,u.name),"aria-current":u===a?"page":void 0,children:n(u.title)},u.name)),t("a",{class:"away",href:N("/ui/timeline",{ns:m,job:c}),children:n(`Timeline
时间线`)}),t("a",{href:cr(e),children:n(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!r.error&&t(he,{})]})}function Ql(e){return e==="any"?n(`Runs after any of
上游作业（任一）`):e==="same_day"?n(`Runs for each day after
上游作业（同一天）`):n(`Runs after
上游作业`)}function Kl(e){let o=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(o)?`"${o.replaceAll('"','""')}"`:o}function ma(e){return`\uFEFF${e.map(o=>`${o.map(Kl).join()}\r
`).join("")}`}var Zl=1e5,da=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id"],Xl=e=>[...da.map(o=>({count:1,...e})[o]),(e.failure??e.cause)?.text];async function Yl(e){let o=[],r;do{let a=await ur(N("/v1/fires",{...e,per_page:1e4,page_token:r}));o.push(...a.items.map(Xl)),r=a.next_page_token}while(r&&o.length<Zl);let s=document.createElement("a");s.href=URL.createObjectURL(new Blob([ma([[...da,"cause"],...o])],{type:"text/csv"})),s.download=r?`ledger-newest-${o.length}.csv`:"ledger.csv",s.click(),URL.revokeObjectURL(s.href),r&&Be(n(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:o.length}))}function ua({filter:e}){let[o,r]=w(!1);return t("button",{onClick:()=>{o||(r(!0),Yl(e).catch(a=>Be(U(a).message)).finally(()=>r(!1)))},"aria-disabled":o,children:[t(me,{name:"download"}),o?n(`Loading…
加载中…`):"CSV"]})}var zo=e=>jo(S(e),e.scheduled_at);function ec({outcome:e,result:o,scheduled_at:r,started_at:s}){return!e&&O(r)>Re()?"committed":o??(e==="ran"&&s?"running":e)}function tc({fire:e}){return t("span",{class:"spaced",children:[t(lo,{state:ec(e),reason:e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:E({open:zo(e)}),children:["×",D(e.count)]}),!!e.healed&&t(R,{state:"healed"})]})}var oc=()=>[{title:n(`Due
计划时间`),width:oe,cell:e=>t("a",{href:E({open:zo(e)}),children:t(C,{at:e.scheduled_at,job:S(e)})})},{title:n(`Job
作业`),share:20,cell:e=>t(xe,{id:S(e)})},{title:n(`Outcome
结果`),width:250,cell:e=>t(tc,{fire:e})},{title:n(`Cause
原因`),cell:e=>t(kt,{of:e,job:S(e)})},{title:n(`Duration
耗时`),width:90,show:"wide",cell:e=>t(Ne,{from:e.started_at,to:e.ended_at})},{title:n(`Run
运行`),width:134,show:"minor",cell:e=>t(Z,{id:e.run_id??e.healed_by})}],nc=["succeeded","failed","skipped","cancelled","ran","undecided"],rc=[..._n,"lost"];function sc(){let{job:e,q:o,label:r}=tt();return[T("ns").trim(),e,o&&`*${o}*`,...r].filter(Boolean).join(" ")||n(`All jobs
所有作业`)}function ac(){let e={...tt(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,T(a)]))},o=le("/v1/fires",e,{on:["fire","run"]}),r=ct(o,zo),s=t(b,{children:[t(it,{selection:r,actions:[Oo(r.rows)]}),r.rows.length===0&&t($,{action:Fo(tt(),sc(),G())}),t(ua,{filter:e})]});return t(j,{title:n(`Ledger
台账`),fill:!0,actions:s,children:[t(ke,{children:[t(co,{}),t(Le,{name:"outcome",label:n(`Outcome
结果`),all:n(`Any outcome
所有结果`),words:nc}),t(Le,{name:"reason",label:n(`Reason
原因`),all:n(`Any reason
所有原因`),words:rc}),t(mo,{})]}),t(ae,{of:o}),t(M,{main:!0,label:n(`Ledger
台账`),columns:oc(),rows:o.rows,outdated:o.outdated,keyOf:zo,onRange:o.onRange,selection:r,empty:!o.error&&n(`No due time matches the filter.
没有符合条件的记录。`)}),t(Tt,{list:o}),t(Do,{})]})}var Mn=["draining","maintenance","standby"],pa=(e,o)=>e.map(({name:r})=>({name:r,requires:{to:"administer"},perform:async s=>F("PUT",Ot(r,"/status"),o(s))})),zt=(e,o=1/0)=>({verb:n(`Drain
排空`),icon:"pause",dangerous:!0,body:t(b,{children:[t("p",{children:n(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(r=>r.status==="ready"&&!r.no_jobs).length>=o&&t(k,{tone:"warn",children:n(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),t(W,{name:"deadline",label:n(`Deadline
截止期限`),placeholder:"30m",hint:n(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Ye,{name:"force",label:n(`Stop running tasks immediately
立即终止运行中的任务`)}),t(ge,{name:"status",label:n(`Node status
显示状态`),options:Mn.map(r=>[r,_(r)])})]}),targets:pa(e.filter(r=>r.status!=="left"),r=>({status:Mn.find(s=>s===H(r,"status")),deadline:wo(r,"deadline","30m"),force:r.has("force")}))}),Vt=e=>({verb:n(`Return to service
重新启用`),icon:"play",body:t("p",{children:n(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:pa(e.filter(o=>[...Mn,"faulty"].includes(o.set_status)),()=>({status:"ready"}))});z(["manual","手动"]);function Bn({run:e}){return e.delayed_until?t(R,{state:"delayed"}):t(R,{state:e.state==="pending"&&O(e.scheduled_at)>Re()?"committed":e.state})}var zn=()=>[{title:n(`Run
运行`),width:134,cell:e=>t(Z,{id:e.id})},{title:n(`Job
作业`),share:20,cell:e=>t(xe,{id:S(e)})},{title:n(`State
状态`),width:124,cell:e=>t(Bn,{run:e})},{title:n(`Due
计划时间`),width:oe,cell:e=>t(C,{at:e.for??e.scheduled_at??(e.trigger==="delayed"?e.not_before:e.created_at),job:S(e)})},{title:n(`Duration
耗时`),width:90,show:"minor",cell:e=>t(Ne,{from:e.started_at,to:e.ended_at})},{title:n(`Trigger
触发方式`),width:100,show:"wide",cell:e=>_(e.trigger)},{title:n(`Nodes
节点`),width:140,show:"wide",cell:e=>t(ot,{names:e.nodes})},{title:n(`Cause
原因`),show:"minor",cell:e=>t(kt,{of:e,job:S(e)})}];function ic(){let e={...tt(),...Object.fromEntries(["state","trigger","node","from","to"].map(s=>[s,T(s)]))},o=le("/v1/runs",e,{on:["run"]}),r=ct(o,s=>s.id);return t(j,{title:n(`Runs
运行`),fill:!0,actions:t(it,{selection:r,actions:[bo(r.rows),yo(r.rows)]}),children:[t(ke,{children:[t(co,{}),t(Nr,{name:"node",label:n(`Node
节点`)}),t(Le,{name:"state",label:n(`State
状态`),all:n(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(Le,{name:"trigger",label:n(`Trigger
触发方式`),all:n(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","heal","backfill"]}),t(mo,{})]}),t(ae,{of:o}),t(M,{main:!0,label:n(`Runs
运行`),columns:zn(),rows:o.rows,outdated:o.outdated,keyOf:s=>s.id,onRange:o.onRange,selection:r,empty:!o.error&&n(`No run matches the filter.
没有符合条件的运行。`)}),t(Tt,{list:o})]})}var lc=e=>[2,10,50].filter(o=>e>=o).length;function fa(){let e=x("/v1/nodes/rtt",{on:["node"],every:1e4});return t(A,{title:n(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(B,{of:e,children:({nodes:o,rtt_ms:r,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":n(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),o.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:o.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),r[i]?.map((l,m)=>t("td",{class:"ticking","data-shade":l===null||i===m?void 0:lc(l),children:i===m?"":l?.toFixed(l<10?1:0)??"?"},m))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}var ha=["region","label","version"],ba=e=>({region:n(`Region
区域`),label:n(`Label
标签`),version:n(`Version
版本`)})[e];function cc({by:e,name:o}){return o?e==="version"?t("span",{title:o,children:o}):t("a",{class:"name",href:Dt({region:null,label:null,[e]:o}),title:o,children:o}):t(we,{})}function ga({by:e,name:o,states:r,n:s}){if(s===0)return t(b,{children:"0"});let a=t(R,{state:r.at(-1)??"",children:D(s)});return e==="version"||!o?a:t("a",{href:Dt({q:null,region:null,label:null,[e]:o,state:r.join()}),children:a})}var mc=e=>[{title:ba(e),cell:({name:o})=>t(cc,{by:e,name:o})},{title:n(`Ready
就绪`),width:130,cell:({ready:o,nodes:r})=>`${D(o)} / ${D(r)}`},{title:n(`Unreachable
失联`),width:120,cell:({name:o,unreachable:r})=>t(ga,{by:e,name:o,states:["suspect","down"],n:r})},{title:n(`Faulty
故障`),width:100,show:"minor",cell:({name:o,faulty:r})=>t(ga,{by:e,name:o,states:["faulty"],n:r})},{title:n(`Out of service
已停用`),width:110,show:"minor",cell:o=>D(o.out_of_use)},{title:n(`Running
运行中`),width:90,show:"minor",cell:({running:o})=>D(o)},{title:n(`Load
负载`),width:240,cell:({load:o,capacity:r})=>t(Ce,{used:o,limit:r})}];function ya({summary:e}){let o=ha.find(i=>i===T("by"))??"region",r=n(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=ha.map(i=>[i,ba(i)]),a=e[`${o}s`];return t(A,{title:r,class:"worker-totals",actions:t($e,{label:n(`Group by
分组方式`),value:o,options:s,onChange:i=>Je({by:i})}),children:[t(M,{label:r,columns:mc(o),rows:a,keyOf:({name:i})=>i,empty:n(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(k,{tone:"info",children:n(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}z(["leader","主节点"],["worker","工作节点"]);var Wo={on:["node","leader"],every:1e3},qo=(e={})=>x(N("/v1/nodes/summary",e),{on:["node"],every:3e3}),Uo=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,Vo=e=>e.worker?n(`worker
工作节点`):e.leader?n(`leader
主节点`):e.voter?n(`voter
投票者`):n(`non-voter
无投票权`),Vn=({region:e,zone:o})=>[e,o].filter(Boolean).join(" / ");function Wn({node:e}){if(!e.lease_until)return t(we,{});let o=O(e.lease_until)-Re();return o>0?t("span",{class:"ticking",children:ye(o)}):t(R,{state:"down",children:n(`expired
已过期`)})}function qn({node:e}){let o=no(e.clock_offset??"");return Number.isNaN(o)?t(we,{}):t("span",{class:"ticking",children:(o<=-.5?"−":"+")+ye(o)})}var Un=({node:e})=>e.no_jobs?t(b,{children:n(`no jobs
不运行作业`)}):t(Ce,{used:e.load,limit:e.capacity});function wa({total:e=0,available:o=0}){return e?t(Ce,{used:e-o,limit:e,text:`${Math.round((1-o/e)*100)}%`}):t(we,{})}function Hn({node:{name:e,fault:o,set_status:r,measured:s}}){return!o||r!=="faulty"&&!s?.probe?.error?null:t(k,{tone:"bad",children:n(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:o.reason})})}var va=()=>[{title:n(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:lr(e),title:e,children:e})},{title:n(`Status
状态`),width:130,cell:e=>t(R,{state:e.status})},{title:n(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:Vo(e)}):Vo(e)},{title:n(`Load
负载`),width:180,cell:e=>t(Un,{node:e})},{title:n(`Running
运行中`),width:80,show:"minor",cell:e=>D(e.running)},{title:n(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(wa,{total:e?.memory_total,available:e?.memory_available})},{title:n(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(wa,{total:e?.disk_total,available:e?.disk_available})},{title:n(`Lease
租约`),width:116,show:"minor",cell:e=>t(Wn,{node:e})},{title:n(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(qn,{node:e})},{title:n(`Region
区域`),show:"minor",cell:e=>Vn(e)||t(we,{})},{title:n(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],dc=100,uc=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function pc({summary:e}){let{q:o,label:r}=tt(),s={q:o,label:r,region:T("region").trim(),state:T("state")},a=qo(s).data?.workers,i=N("/v1/nodes",{role:"worker",...s,page_token:T("page"),per_page:dc}),l=x(i,Wo),m=ct(l,({name:p})=>p),c=l.data?.next_page_token,d=l.data?.items.length??0;return t(A,{title:n(`Workers
工作节点`),class:"workers",actions:t(it,{selection:m,actions:[zt(m.rows,Uo(e)),Vt(m.rows)]}),children:[t(ke,{children:[t(Ue,{name:"q",label:n(`Filter by name
按名称筛选`),main:!0}),t(Ue,{name:"region",label:n(`Region
区域`)}),t(Ue,{name:"label",label:n(`Label: key=value
标签：键=值`)}),t(Le,{name:"state",label:n(`Status
状态`),all:n(`Any state
所有状态`),words:uc})]}),t(ae,{of:l}),t(M,{label:n(`Workers
工作节点`),columns:va().filter(({title:p})=>p!==n(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:p})=>p,selection:m,empty:n(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[d>0&&a&&t("span",{children:n(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:d,n:a.nodes+a.left})}),c&&t("a",{href:E({page:c}),children:n(`Next page
下一页`)}),T("page")&&t("a",{href:E({page:null}),children:n(`First page
第一页`)})]})]})}function fc(){let e=x("/v1/nodes?role=server&per_page=1000",Wo),o=qo().data,r=ct(e,({name:s})=>s);return t(j,{title:n(`Nodes
节点`),actions:t(it,{selection:r,actions:[zt(r.rows,Uo(o)),Vt(r.rows)]}),children:[t(ae,{of:e}),e.data?.items.map(s=>t(Hn,{node:s},s.id)),t(M,{label:n(`Nodes
节点`),columns:va(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:r,empty:""}),o&&o.workers.nodes+o.workers.left>0&&t(b,{children:[t(ya,{summary:o}),t(pc,{summary:o})]}),t(fa,{})]})}function ka({total:e,available:o}){return t(Ce,{used:e-o,limit:e,text:`${Jt(e-o)} / ${Jt(e)}`})}var Gn=(e=[])=>e.length>0&&e.map(o=>t("div",{children:o},o)),xa=({job:e,task:o,node:r,error:s})=>`${e}/${o} · ${s??r}`;function hc({node:{name:e,fault:o,measured:r,quarantined:s}}){let a=x(s?Ot(e,"/details"):null,{on:["node","run"]}).data,i=r?.probe;return!o&&!s?null:t("div",{class:"card padded",children:t(de,{rows:[[n(`Failed starts
失败的启动`),Gn([...new Set(o?.failed.map(xa))])],[n(`Successful starts on other nodes
其他节点上成功的启动`),Gn([...new Set(o?.worked?.map(xa))])],[n(`Latest probe
最近一次探测`),o&&i?.fault===o.index&&(i.error??_("succeeded"))],[n(`Quarantined tasks
已隔离的任务`),Gn(a?.quarantined.map(({job:l,task:m,reason:c})=>`${l}/${m} · ${c}`))]]})})}function gc({node:e}){let o=e.measured,r=e.status_set_at&&t(b,{children:[_(e.set_status)," · ",t(C,{at:e.status_set_at})," ",Te(e.status_set_by)]});return t(b,{children:[t("div",{class:"card padded",children:t(de,{rows:[[n(`Load
负载`),t(Un,{node:e})],[n(`Processors
处理器`),o&&t(Ce,{used:o.average,limit:o.cores,text:`${o.average.toFixed(2)} / ${o.cores}`})],[n(`Memory
内存`),o&&t(ka,{total:o.memory_total,available:o.memory_available})],[n(`Disk
磁盘`),o&&t(ka,{total:o.disk_total,available:o.disk_available})]]})}),t(de,{rows:[[n(`Role
角色`),Vo(e)],[n(`Status
状态`),r],[n(`Deadline
截止期限`),e.evict_at&&t(C,{at:e.evict_at})],[n(`Last contact
最近联系`),t(wt,{at:e.last_contact})],[n(`Lease
租约`),t(Wn,{node:e})],[n(`Clock
时钟偏差`),t(qn,{node:e})],[n(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:D(e.applied_index)})],[n(`Address
地址`),e.http],[n(`Join token
加入令牌`),e.enrollment?.token],[n(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[n(`Region
区域`),Vn(e)],[n(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[n(`Joined
加入时间`),t(C,{at:e.joined_at})],[n(`Labels
标签`),e.labels&&t(bt,{of:e.labels})]]}),o?.disk_nearly_full&&t(k,{tone:"warn",children:o.output_cut?n(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):n(`The disk is nearly full.
磁盘即将写满。`)}),o?.backup_error&&t(k,{tone:"warn",children:n(`The node's last backup failed: {why}
最近一次备份失败：{why}`,{why:o.backup_error})})]})}function bc({node:e}){let o=x(N("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t(A,{title:n(`Latest runs
最近的运行`),actions:t("a",{href:N("/ui/runs",{node:e}),children:n(`All
全部`)}),children:t(B,{of:o,children:({items:r})=>t(M,{label:n(`Latest runs
最近的运行`),columns:zn(),rows:r,keyOf:({id:s})=>s,empty:n(`None yet.
暂无。`)})})})}function yc({name:e}){let o=x(Ot(e,"/details"),Wo),r=qo().data,s=o.data?.node,a=o.error?.status===404?{data:{}}:o,i=s?[s]:[],l=t(b,{children:[t($,{primary:!0,action:Vt(i)}),t($,{action:zt(i,Uo(r))})]});return t(j,{title:s?.name??e,aside:s&&t(b,{children:[t(R,{state:s.status}),t(Ir,{silence:s.silence})]}),actions:l,children:t(B,{of:a,children:()=>s?t(b,{children:[t(Hn,{node:s}),t(hc,{node:s}),t(gc,{node:s}),t(qr,{node:s.name}),t(bc,{node:s.name})]}):t(k,{tone:"bad",children:n(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}var wc=()=>[{title:n(`Pool
资源池`),cell:({name:e})=>t("strong",{title:e,children:e})},{title:n(`In use
已使用`),cell:({used:e,limit:o})=>t(Ce,{used:e,limit:o})},{title:n(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:o})=>D(Math.max(o-e,0))},{title:n(`Jobs
作业`),width:110,cell:({jobs:e})=>D(e)}];function vc(){let e=x("/v1/pools?per_page=1000",{on:["pool"]});return t(j,{title:n(`Pools
资源池`),fill:!0,children:[t("p",{class:"description",children:n(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(ae,{of:e}),t(M,{main:!0,label:n(`Pools
资源池`),columns:wc(),rows:e.data?.items??(e.error&&[]),keyOf:({name:o})=>o,empty:!e.error&&n(`There are no pools. Define one with a pool block in a job file.
还没有资源池。可在作业文件中用 pool 块创建。`)})]})}function kc({outcome:e,signal:o,exit_code:r,error:s="",note:a,late_result:i,idle_timeout:l}){let m=l&&n(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:l}),d=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?o?n(`killed by {signal}
被信号 {signal} 终止`,{signal:o}):n(`exit code {code}
退出码 {code}`,{code:String(r)}):s,p=i&&!i.counted?n(`its node reported later: {outcome}
所在节点事后报告：{outcome}`,{outcome:_(i.outcome??"")}):"";return[m,d,p,a].filter(Boolean).join("; ")}var xc=e=>!!(e.node||e.started_at);function Tc(e,o){let r=e.shards>1||o.name?`${e.name}/${o.name??o.shard}`:e.name,s=o.wait?"waiting":o.state,i=[...o.past??[],...xc(o.attempt)?[o.attempt]:[]].map(c=>{let p=!c.node&&c.outcome==="succeeded"?o.reason:c.outcome?kc(c):o.waiting;return{key:`${e.name} ${o.shard} ${c.number}`,name:r,task:e,shard:o,attempt:c,state:c.outcome??s,why:p?.length?p:c.placed??"",cause:c.outcome?void 0:o.waiting_cause}});if(i.at(-1)?.state===s||o.state!=="pending"&&o.state!=="skipped"&&i.length>0)return i;let m=o.waiting??o.reason??"";return[...i,{key:`${e.name} ${o.shard}`,name:r,task:e,shard:o,state:s,why:m,cause:o.waiting_cause}]}function Ta({tasks:e=[]}){return e.flatMap(o=>{let r=(o.left_out??[]).map(i=>{let l=`${o.name}/${i}`;return{key:l,name:l,task:o,state:"skipped",why:n(`no shard: the node was unreachable or faulty when the task started
没有分片：任务启动时该节点无法访问或有故障`)}}),s={key:o.name,name:o.name,task:o,state:o.state,why:o.reason??""};if(!o.items?.length)return[s];let a=o.state==="skipped"&&!o.skipped;return[...o.items.flatMap(i=>Tc(o,i)),...r,...a?[s]:[]]})}var Et=({attempt:e})=>!!(e?.started_at&&e.node);function Qn(e){let o=e.filter(Et),r=o.find(({shard:s})=>s?.state==="failed")?.shard;return o.findLast(({shard:s})=>s===r)??o.find(({state:s})=>s==="running")??o.at(-1)}function Ca(e,o,r="",s=""){let a=e.filter(i=>i.task.name===o&&(r===""||i.shard?.shard===Number(r)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(r===""?Qn(a):a.findLast(Et))??a.at(-1)}var Cc=/[^\r]{1,1000}/gu;function Sa(e){return e.streams.map(o=>({...o,lines:e.lines.filter(({stream:r})=>r===o.stream)}))}function Sc(e){let o=[],r,s=({stream:a,offset:i,time:l,text:m})=>{let c=Math.max(Date.parse(l??"")||0,o.at(-1)?.time??0),d=m.replace(/\r?\n$/,"");(d.length<=1e3&&!d.includes("\r")?[d]:d.match(Cc)??[""]).forEach((u,f)=>o.push({stream:a,offset:i,piece:f,time:c,text:u}))};for(let a of e.flatMap(i=>i.lines))r=r?{...r,text:r.text+a.text}:a,a.text.endsWith(`
`)&&(s(r),r=void 0);return r&&s(r),o}function _c(e,{offset:o,first:r,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),m=o>r&&e[1]?.piece===0?1:0,c=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return m<c?e.slice(m,c):e}var Ho=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(o){this.streams.clear(),this.sizes.clear(),this.append(o)}append(o){let r=this.streams.size===0;for(let s of Sa(o)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,_a(i?[...a,s]:[s],"oldest")),r=!0)}r&&this.merge()}prepend(o,r){let s=this.streams.get(o)??[],a=r.flatMap(Sa),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(o,_a([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let o=this.ranges.map(d=>{let p=this.streams.get(d.stream)??[];return{...d,rows:_c(Sc(p),d,p)}}),r=o.filter(({offset:d,first:p})=>d>p).map(({stream:d,rows:p})=>({stream:d,time:p[0]?.time??0})),s=o.filter(({next:d,size:p})=>d<p).map(({stream:d,rows:p})=>({stream:d,time:p.at(-1)?.time??1/0})),[a]=r.sort((d,p)=>p.time-d.time),[i]=s.sort((d,p)=>d.time-p.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,m]=[a?.time??0,i?.time??1/0],c=({time:d})=>l>m||d>=l&&d<=m;this.rows=o.flatMap(({rows:d})=>d.filter(c)).sort((d,p)=>d.time-p.time)}get ranges(){return[...this.streams].map(([o,r])=>({stream:o,offset:r[0]?.offset??0,next:r.at(-1)?.next??0,first:r.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(o)??0}))}get extent(){let o=r=>this.ranges.reduce((s,a)=>s+Math.max(r(a),0),0);return{before:o(r=>r.offset-r.first),behind:o(r=>r.size-r.next),size:o(r=>r.size)}}};function _a(e,o){let r=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(r()>1048576||s()>2e4);)e.splice(o==="oldest"?0:-1,1);return e}var Pc=32768,Kn=65536,Rc=8192,Ac=4*Kn,Wt=({run:e,...o},r={})=>be(e,"/logs",{...o,...r}),Go=class{constructor(o){this.ref=o}ref;buffer=new Ho;missing="";tailOnly=!1;async read(o){let r=await Xt(Wt(this.ref,{format:"lines",limit:Kn,...o}));return this.missing=r.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=r.headers.get("X-Rota-Log-Source")==="tail",await r.json()}async toEnd(){this.buffer.reset(await this.read({tail:Pc}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:o,offset:r,time:s}){let a=o==="both"?{offset:0}:{[`${o}_offset`]:Math.max(r-Rc,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(o){if(this.tailOnly||o&&this.buffer.extent.behind>Ac)return this.toEnd();let r=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...r,stream:s&&!o?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let o=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!o)return;let{stream:r,offset:s,first:a}=o,i=[];for(let l=Math.max(a,s-Kn);l<s;){let m=await this.read({stream:r,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(m),l=Math.max(m.streams[0]?.next??s,l+1),m.lines.length===0)break}this.buffer.prepend(r,i)}};var Qo=500,Pa=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&");async function Ra(e,o,r){let s=[],a={},i={};for(let l=!0;l;){let c=await(await Xt(Wt(e,{grep:Pa(o),ignore_case:"true",...a}),{signal:r})).json();if(s.push(...c.lines),s.length>Qo)return{lines:s.slice(0,Qo),limited:!0};l=!1;for(let{stream:d,next:p,size:u}of c.streams.filter(({stream:f})=>f!=="both"))a[`${d}_offset`]=p,l||=p<Math.min(i[d]??=u,u)}return{lines:s,limited:!1}}function Aa(e,o){let r=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=new RegExp(Pa(o),"iu").exec(r);if(!s)return[r.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${r.slice(s.index-40,s.index)}`:r.slice(0,s.index),s[0],r.slice(a,a+1e3)]}var Lc=250;function La({attempt:{run:e,task:o,shard:r,attempt:s},text:a,running:i,zone:l,onChoose:m}){let[c,d]=w();if(te(()=>{let f=new AbortController,g=setTimeout(()=>{Ra({run:e,task:o,shard:r,attempt:s},a,f.signal).then(y=>f.signal.aborted||d({text:a,found:y}),y=>f.signal.aborted||d({text:a,error:U(y).message}))},Lc);return()=>{clearTimeout(g),f.abort()}},[e,o,r,s,a,i]),c?.text!==a)return t(he,{});if(!c.found)return t(k,{tone:"bad",children:c.error});let{lines:p,limited:u}=c.found;return t("div",{class:"matches",children:[t("small",{role:"status",children:u?n(`The first {count} matching lines
前 {count} 个匹配的行`,{count:Qo}):n(`Matching lines: {count}
匹配的行数：{count}`,{count:p.length})}),p.map(f=>{let[g,y,h]=Aa(f.text,a);return t("button",{class:f.stream,onClick:()=>m(f),children:[t("span",{class:"stamp",children:f.time&&Me(Date.parse(f.time),l).slice(11,19)}),t("bdi",{children:[t(st,{text:g}),t("mark",{children:t(st,{text:y})}),t(st,{text:h})]})]},`${f.stream} ${f.offset}`)})]})}z(["off","已关闭"]);var pt=18,Zn=100,Nc=400;function $c({buffer:e},{loaded:o,complete:r},s){let{behind:a}=e.extent;return s.leap??!o?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!r)?"newer":void 0}function Ec(e,o,r){let[s,a]=w({reads:0,loaded:!1,complete:!1}),i=ee(!1),l=$c(e,s,o),{running:m,following:c}=o;return te(()=>{if(!l||i.current)return;let d=async()=>{i.current=!0;let f={loaded:!0,error:void 0,...l!=="older"&&{complete:!m}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(c):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&r()}catch(g){f={error:U(g).message}}i.current=!1,a(g=>({...g,...f,reads:g.reads+1}))},p=l==="newer"&&m&&(c||e.buffer.extent.behind===0),u=setTimeout(()=>{d()},s.error?yt:p?Nc:0);return()=>clearTimeout(u)},[e,l,m,c,s,r]),s}var Fc=(e,o)=>e.stream===o.stream&&e.offset===o.offset&&e.piece===o.piece,Na=(e,o)=>e.stream===o?.stream&&e.offset===o.offset;function $a({attempt:e,job:o,running:r,title:s,actions:a}){let[i]=w(()=>new Go(e)),[l,m]=w(!0),[c,d]=w(),[p,u]=w(""),[f,g]=w(),y=ee(null),h=ee({rows:[],scrolled:0}),[v]=w(()=>()=>{h.current.rows=[],d(void 0)}),{rows:L,extent:J}=i.buffer,{top:Q,bottom:ue,first:ne,last:Se}=ho(y,L.length,pt),Oe=l?L.length<Zn:Q<Zn,re=Ec(i,{running:r,following:l,nearTop:Oe,nearBottom:ue>L.length-Zn,leap:c},v);!l&&L!==h.current.rows&&(h.current.scrolled=y.current?.scrollTop??0),fe(()=>{let[P,K]=[y.current,h.current];if(!P||K.rows===L&&!l)return;let ce=Math.max(Math.floor(K.scrolled/pt),Math.min(2,K.rows.length-1)),je=K.rows[ce],Ht=je?L.findIndex(Xo=>Fc(Xo,je)):-1,Ua=Math.max(L.findIndex(Xo=>Na(Xo,f))-3,0)*pt;P.scrollTop=l?P.scrollHeight:Ht<0?Ua:K.scrolled+(Ht-ce)*pt,h.current={rows:L,scrolled:P.scrollTop},P.dispatchEvent(new Event("scroll"))},[L,l,f]);let ft=({currentTarget:P})=>{let K=P.scrollHeight-P.scrollTop-P.clientHeight<pt/2;!K&&P.scrollTop<h.current.scrolled&&m(!1),K&&P.scrollTop>h.current.scrolled&&J.behind===0&&m(!0),h.current.scrolled=P.scrollTop},Ft=P=>{m(P==="end"),g(typeof P=="object"?P:void 0),d(P)},qt=G(o),Ut=`${e.task}/${e.shard} #${e.attempt}`,Zo=J.before===0&&i.buffer.ranges.some(P=>P.first>0);return t("section",{class:"card log","aria-label":n(`Log of {attempt}
{attempt} 的日志`,{attempt:Ut}),children:[t("div",{class:"card-head",children:[t("h2",{children:s}),t("div",{class:"actions",children:[t("small",{children:Jt(J.size)}),t("input",{type:"search","aria-label":n(`Search the output
搜索输出`),placeholder:n(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:p,onInput:P=>u(P.currentTarget.value)}),t("button",{onClick:()=>Ft("start"),children:n(`Start
开头`)}),t("button",{"aria-pressed":l,onClick:()=>Ft("end"),children:r?n(`Follow
跟随`):n(`End
末尾`)}),t("a",{class:"button icon-button",href:Gt(Wt(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":n(`Download
下载`),title:n(`Download
下载`),children:t(me,{name:"download"})}),a]})]}),re.error&&t(k,{tone:"bad",children:re.error}),i.missing&&t(k,{tone:"warn",children:n(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:i.missing})}),Zo&&Q===0&&t(k,{tone:"info",children:n(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),p&&t(La,{attempt:e,text:p,running:r,zone:qt,onChoose:Ft}),t("div",{class:"lines",ref:y,tabIndex:0,role:"group","aria-label":Ut,onScroll:ft,children:[t("div",{style:{height:`${L.length*pt}px`,paddingTop:`${ne*pt}px`},children:L.slice(ne,Se).map(({stream:P,offset:K,piece:ce,time:je,text:Ht})=>t("div",{class:P,"aria-current":Na({stream:P,offset:K},f)||void 0,children:[t("span",{class:"stamp",children:je>0&&ce===0&&Me(je,qt).slice(11,19)}),t("bdi",{children:t(st,{text:Ht})})]},`${P} ${K} ${ce}`))}),!re.loaded&&!re.error&&t(he,{}),re.loaded&&L.length===0&&t(V,{children:r?n(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):n(`There is no output.
没有输出。`)})]})]})}var Xn=4;function Ea(e){let o=Zt("task").slice(0,Xn).flatMap((r,s)=>Ca(e,r,Zt("shard")[s],Zt("attempt")[s])??[]);return o.length>0?[...new Set(o)]:[Qn(e)??[]].flat()}function Ko(e){let o=e.length>1?e.filter(r=>r.attempt):e;return E({task:o.map(({task:r})=>r.name),shard:o.flatMap(({shard:r})=>r?String(r.shard):[]),attempt:o.flatMap(({attempt:r})=>r?String(r.number):[])})}function Oc({run:e,one:o,others:r}){let{task:s,shard:a,attempt:i,name:l,state:m}=o,c=t(b,{children:[t("span",{class:"clip",children:[l," ",i&&`#${i.number}`]}),t(R,{state:m})]}),d=r.length>0&&t("a",{class:"button icon-button",href:Ko(r),"aria-label":n(`Close
关闭`),title:n(`Close
关闭`),children:t(me,{name:"cross"})});if(!a||!i||!Et(o))return t(A,{title:c,actions:d,children:t(V,{children:[t("p",{children:s.wait_driver?n(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):n(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),s.child_run_id&&t("p",{children:[n(`Called run
被调用的运行`)," ",t(Z,{id:s.child_run_id})]}),o.why&&t(I,{cause:o.cause,text:o.why,job:S(e)})]})});let p={run:e.id,task:s.name,shard:a.shard,attempt:i.number};return t($a,{attempt:p,job:S(e),running:!i.outcome,title:c,actions:d})}function Fa({run:e,shown:o}){return t("div",{class:"logs",children:o.map(r=>t(Oc,{run:e,one:r,others:o.filter(s=>s!==r)},r.key))})}function Oa({progress:{percent:e,message:o}}){let r=Math.floor(e);return t("span",{title:o,children:[t("span",{class:"meter",role:"progressbar","aria-label":n(`Reported progress
任务报告的进度`),"aria-valuenow":r,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",r,"% ",o]})}function jc({one:{attempt:e,state:o},span:r}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(Mr(l,r),0),1)*100,[a,i]=[s(O(e.started_at)),s(O(e.ended_at)||r.to)];return t("div",{class:"gantt",children:t("span",{class:Ve(o).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function Dc({task:e,why:o}){let r=e.state==="waiting"?e.depends_on:void 0;return o||(r?.length?n(`after {job}
在 {job} 之后`,{job:r.slice(0,5).join(", ")+(r.length>5?", …":"")}):"")}var ja=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"}),Yn=100;function Ic(e,o,r){let s=m=>[...new Set(m.flatMap(({attempt:c})=>c?.node||[]))],a=at(()=>s(e),[e]),i=a.length>Yn?s(e.slice(o,r+1)).slice(0,Yn):a,l=x(i.length>0?N("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:m,name:c})=>[m,c]))}function Da({run:e,tries:o,shown:r}){let[[s,a],i]=w([0,Yn]),l=Qt((f,g)=>i([f,g]),[]),m=Ic(o,s,a),c=at(()=>o.reduce((f,g)=>Math.min(f,O(g.attempt?.started_at)||1/0),1/0),[o]),d={from:c,to:Math.max(O(e.ended_at)||Yt.value,c+1)},p=c<1/0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:ye(d.to-c)})]}),u=[{title:n(`Task
任务`),share:22,cell:f=>t("a",{href:Ko([f]),onClick:ja,title:f.name,"aria-current":r.includes(f)||void 0,children:[f.name," ",f.attempt&&t("span",{class:"muted",children:["#",f.attempt.number]})]})},{title:n(`State
状态`),width:164,cell:({state:f})=>t(R,{state:f})},{title:n(`Node
节点`),width:100,show:"minor",cell:f=>t(ot,{names:[m.get(f.attempt?.node??"")]})},{title:n(`Timeline
时间线`),show:"minor",head:p||void 0,cell:f=>t(jc,{one:f,span:d})},{title:n(`Duration
耗时`),width:84,show:"minor",cell:({attempt:f})=>f?.outcome&&!f.ended_at?t(we,{}):t(Ne,{from:f?.started_at,to:f?.ended_at})},{title:n(`Details
详情`),cell:f=>{let g=f.attempt===f.shard?.attempt&&!f.shard?.waiting&&f.shard?.progress;if(g)return t(Oa,{progress:g});let y=f.attempt===f.shard?.attempt&&f.task.child_run_id,h=Dc(f);return t(b,{children:[y&&t(Z,{id:y})," ",(h||!y)&&t(I,{cause:f.cause,text:h,job:S(e)})]})}},{title:n(`Show this log beside the others
并排显示此日志`),head:t(go,{children:n(`Show this log beside the others
并排显示此日志`)}),width:48,cell:f=>Et(f)&&!r.includes(f)&&t("a",{class:"button icon-button plain pin",onClick:ja,href:Ko([...r.slice(0,Xn-1),f]),"aria-label":n(`Show this log beside the others
并排显示此日志`),title:n(`Show this log beside the others
并排显示此日志`),children:t(me,{name:"split"})})}];return t(M,{label:n(`Attempts
尝试`),tall:!0,columns:u,rows:o,onRange:l,keyOf:({key:f})=>f,isCurrent:f=>r.includes(f),empty:""})}var Ia=20;function Jc({plan:e}){let o=(...r)=>{let s=e.tasks.filter(({action:a})=>r.includes(a)).map(({name:a})=>a);return s.slice(0,Ia).join(", ")+(s.length>Ia?", …":"")};return t(de,{rows:[[n(`Kept
保留`),o("keep")],[n(`Will run
将运行`),o("continue","repeat","add")],[n(`Skipped or removed
跳过或移除`),o("skip","remove")],[n(`New workspace
新工作区`),e.new_workspace]]})}var Ja=e=>t("p",{children:n(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function er(e,o){let r=bo(o&&!e.current_version?[]:[e]),s=e.tasks?.filter(({state:m})=>m==="succeeded")??[],a=m=>({update:o,from_tasks:[H(m,"from")].filter(Boolean)}),i=async m=>t(Jc,{plan:await F("POST",be(e.id,"/retry/plan"),a(m))}),l=m=>F("POST",be(e.id,"/retry"),a(m));return{...r,verb:o?n(`Retry with the current version
用当前版本重试`):r.verb,body:t(b,{children:[o?Ja(e):r.body,s.length>0&&t(ge,{name:"from",label:n(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",n(`(none)
（无）`)],...s.map(({name:m})=>[m,m])]}),t(At,{dryRun:i})]}),targets:r.targets.map(m=>({...m,perform:l}))}}var Ma=e=>({verb:n(`Continue with the current version
用当前版本继续`),icon:"retry",body:Ja(e),targets:xt(e)&&e.current_version?[an(e,"/update")]:[]});function Ba(e){let o=e.tasks?.filter(a=>a.failed>0)??[],r=async a=>{let i=H(a,"task"),l=o.find(({name:c})=>c===i)?.items,m=ze(a,"shards").map(c=>{let d=/^\d+$/.test(c)?Number(c):l?.find(({name:p})=>p===c)?.shard;if(d===void 0)throw new se(n(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:i,shard:c}));return d});await F("POST",be(e.id,`/tasks/${encodeURIComponent(i)}/retry`),{shards:m})},s=o.some(a=>a.shards>1);return{verb:n(`Retry one task
重试单个任务`),icon:"retry",body:t(b,{children:[t("p",{children:n(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)}),t(ge,{name:"task",label:n(`Task
任务`),options:o.map(({name:a})=>[a,a])}),s&&t(W,{name:"shards",label:n(`Shards
分片`),hint:n(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)})]}),targets:o.length>0&&(e.tasks_total>1||s)?[{...an(e,""),perform:r}]:[]}}z(["off","已关闭"]);var tr=5;function za(e,o,r){let s=be(e.id,`/tasks/${encodeURIComponent(o.task)}/${r?"approve":"reject"}`);return{verb:r?n(`Approve
批准`):n(`Reject
拒绝`),icon:r?"check":"cross",dangerous:!r,body:t(b,{children:[o.wait?.message&&t("p",{children:o.wait.message}),t("label",{class:"field",children:[n(`Comment
备注`),t("input",{name:"comment",maxLength:300,autocomplete:"off"})]})]}),targets:[{name:o.task,requires:{to:"operate",namespace:e.namespace},perform:a=>F("POST",s,{comment:H(a,"comment"),attempt:o.attempt.number})}]}}var or=e=>e.items?.find(o=>o.wait);function Va({run:e}){let o=s=>s.wait?.kind==="approval",r=(e.tasks??[]).flatMap(s=>or(s)??[]).sort((s,a)=>Number(o(a))-Number(o(s)));return r.length===0?null:t(k,{tone:"info",children:[r.slice(0,tr).map(s=>t("p",{class:"spaced wait",children:[t("strong",{children:s.task}),t(I,{cause:s.waiting_cause&&{...s.waiting_cause,task:void 0},text:s.waiting,job:S(e)}),pe.value==="zh"&&s.wait?.message&&t("q",{children:s.wait.message}),s.wait?.run_id&&t(Z,{id:s.wait.run_id}),o(s)&&t(b,{children:[t($,{primary:!0,action:za(e,s,!0)}),t($,{action:za(e,s,!1)})]})]},s.task)),r.length>tr&&n(`and {n} more
另有 {n} 项`,{n:r.length-tr})]})}function Mc({run:e}){let o=S(e),r=e.for??e.scheduled_at??(e.trigger==="delayed"&&e.not_before);return t(de,{rows:[[n(`Run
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
工作区`),e.workspace_node&&t(ot,{names:[e.workspace_node]})],[n(`Parameters
参数`),e.params&&t(bt,{of:e.params})]]})}function Bc({run:e}){let o=be(e.id,"/why",{lang:pe.value}),r=x(o,{on:["run"],run:e.id,every:xt(e)?2e3:void 0}).data;if(!r?.cause||xt(e)&&e.tasks?.some(i=>i.name===r.cause?.task&&or(i)))return null;let s=e.state==="succeeded"&&r.cause.kind!=="slow",a=pe.value==="zh"&&!r.untranslated?.some(({cause:i})=>i.text===r.cause?.text);return t(k,{tone:Ve(e.state).tone==="good"||e.delayed_until?"info":"warn",children:t("details",{children:[t("summary",{children:t(I,{cause:a?void 0:r.cause,text:r.cause.text,job:S(e),frame:s?Fr:void 0})}),t(Lt,{why:r,job:S(e)})]})})}function zc({run:e}){let o=at(()=>Ta(e),[e]),r=Ea(o),s=T("view")==="graph"?"graph":"attempts",a=[["attempts",n(`Attempts
尝试`)],["graph",n(`Graph
依赖图`)]],i=e.tasks_total>1&&t($e,{label:n(`Tasks
任务`),value:s,options:a,onChange:l=>ie(E({view:l}))});return t(b,{children:[t(Mc,{run:e}),e.late_result&&t(k,{tone:e.late_result.counted?"info":"warn",children:n(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),t(Bc,{run:e}),t(Va,{run:e}),t(A,{title:n(`Tasks
任务`),actions:i,class:"attempts",children:s==="graph"?t(Bo,{tasks:e.tasks?.map(In)??[],shape:`${e.id} ${e.version}`,linkOf:({name:l})=>E({task:l,shard:null,attempt:null})}):t(Da,{run:e,tries:o,shown:r})}),t(Fa,{run:e,shown:r})]})}function Vc({id:e}){let o=x(be(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&xt(s)&&!s.delayed_until?700:void 0})),r=o.data;return t(j,{title:r?n(`Run of {job}
{job} 的运行`,{job:X(S(r))}):n(`Run {id}
运行 {id}`,{id:e}),heading:r&&t(b,{children:[t(xe,{id:S(r)})," ",t("span",{class:"muted",children:"/"})," ",n(`Run
运行`)]}),fill:!0,zone:G(r&&S(r)),aside:r&&t(Bn,{run:r}),actions:r&&t(b,{children:[t($,{primary:!0,action:er(r,!1),shortcut:"r"}),t($,{action:er(r,!0)}),t($,{action:Ba(r)}),t($,{action:Ma(r)}),t($,{action:yo([r])})]}),children:[t(B,{of:o,children:s=>t(zc,{run:s})}),o.error?.status===404&&t("p",{children:[n(`Only the latest runs of a job are kept, and a skipped time has no run. The ledger still shows the outcome.
作业只保留最近的运行，被跳过的计划没有运行。结果仍可在台账中查看。`)," ",t("a",{href:"/ui/ledger",children:n(`Ledger
台账`)})]})]})}function Wc(){De("localStorage","signedOutAt",Date.now()),ir("sessionStorage"),De("sessionStorage","owner","")}async function Wa(){Yo.leaving=!0;let e=await fetch(Gt("/logout"),{method:"POST",signal:AbortSignal.timeout(mr)}).catch(()=>null);if(!e?.headers.has("X-Rota-Node")||e.status===403)throw Yo.leaving=!1,new se(e?`HTTP ${e.status}`:n(`The node is not responding.
节点无响应。`));Wc(),dr(e.ok||e.status===401?"signed-out":"unconfirmed")}function qc({me:e,onClose:o}){let[r,s]=w(""),a=[[n(`Name
名称`),e.name??_(e.kind)],[n(`Role
角色`),_(e.role)],[e.isolated?n(`Limited to namespaces
仅限命名空间`):n(`Can change namespaces
可变更的命名空间`),e.namespaces?.join(", ")],[n(`Jobs run as
作业运行用户`),e.as?.join(", ")],[n(`Valid until
有效期至`),e.expires_at&&We(Date.parse(e.expires_at),G())]];return t(Xe,{title:n(`Account
账户`),onClose:o,children:[t("dl",{class:"account-details",children:a.map(([i,l])=>l&&t("div",{children:[t("dt",{children:i}),t("dd",{children:l})]},i))}),!e.session&&t("p",{class:"muted",children:n(`The browser sends a password with each request. Close it to sign out.
浏览器随每个请求发送密码。关闭浏览器即可退出登录。`)}),r&&t(k,{tone:"bad",children:`${n(`You are still signed in.
你仍处于登录状态。`)} ${r}`}),t("div",{class:"actions",children:[t("button",{onClick:o,children:n(`Close
关闭`)}),e.session&&t("button",{class:"primary",onClick:()=>{Wa().catch(i=>s(U(i).message))},children:n(`Sign out
退出登录`)})]})]})}function qa({rows:e}){return t("dl",{class:"keys",children:e.map(([o,r])=>t("div",{children:[t("dt",{children:o.split(" ").map(s=>t("kbd",{children:s},s))}),t("dd",{children:r})]},o))})}function Uc(){return t(Xe,{title:n(`Keyboard shortcuts
键盘快捷键`),wide:!0,onClose:()=>Hr.value=null,children:[t("div",{class:"columns",children:[t(qa,{rows:Ur.map(({key:e,title:o})=>[`g ${e}`,n(o)])}),t(qa,{rows:[["Ctrl K",n(`Go to a job, run, node or page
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
许可证`)})]})]})}export{qc as AccountDialog,Fi as Apply,ji as Audit,Vi as Autoscale,Hi as Cron,Zi as Events,fl as Form,Uc as Help,Gl as Job,ac as Ledger,yc as Node,fc as Nodes,vc as Pools,hi as Receivers,Vc as Run,ic as Runs,Za as Secrets,vi as Silences,li as Tokens};
